/** Closes a popover menu when one of its items is chosen, which browsers leave to the page. */

export function closeMenusOnChoice(): void {
  // Captured, so that the focus is back on the menu's button before the item opens a dialog that will return it there.
  addEventListener("click", onClick, { capture: true });
}

function onClick({ target }: MouseEvent): void {
  const item = target instanceof Element ? target.closest("a[href], button") : null;
  const menu = item?.closest<HTMLElement>(".menu");
  if (!item || !menu?.matches(":popover-open") || menu.contains(item.closest("dialog"))) return;
  // What is shown inside the menu would be hidden with it.
  const opensInside = item instanceof HTMLButtonElement && menu.contains(item.popoverTargetElement);
  if (!opensInside && !item.matches("[aria-expanded], [aria-disabled=true], form:invalid *")) menu.hidePopover();
}
