// Reloads the page once `make dev` serves a new build. Only that command's pages get this script.
async function readBuild() {
  const answer = await fetch('/pkg/build.json', { cache: 'no-store' }).catch(() => null)
  return answer?.ok ? await answer.text() : null
}

const shownBuild = readBuild()
setInterval(async () => {
  const build = document.hidden ? null : await readBuild()
  if (build && build !== (await shownBuild)) location.reload()
}, 250)
