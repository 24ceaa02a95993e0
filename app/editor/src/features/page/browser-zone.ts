/** Tells the server the browser's time zone, in the forms that create a team. */

/** Fills each `data-browser-zone` field as its form is sent, before any other listener reads it. */
export function sendBrowserZone(): void {
  const fill = ({ target }: SubmitEvent): void => {
    const field = target instanceof HTMLFormElement ? target.querySelector<HTMLInputElement>("input[data-browser-zone]") : null;
    if (field) field.value = new Intl.DateTimeFormat().resolvedOptions().timeZone;
  };
  window.addEventListener("submit", fill, { capture: true });
}
