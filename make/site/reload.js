// Reloads the page once `make dev` serves a new build. Only that command's pages get this script.
// It imports a script that make/dev.mjs holds back until then, because the page's policy allows no other request to another port.
fetch('/pkg/reload.json', { cache: 'no-store' })
  .then(async (answer) => await import(await answer.json()))
  .catch(() => console.info('This page no longer reloads by itself.'))
