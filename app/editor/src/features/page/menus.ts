/** Closes a popover menu when one of its items is chosen, and a panel when one of its links is, which browsers leave to the page. */

export function closeMenusOnChoice(): void {
  // Captured, so that the focus is back on the menu's button before the item opens a dialog that will return it there.
  addEventListener("click", onClick, { capture: true });
}

function onClick({ target }: MouseEvent): void {
  const item = target instanceof Element ? target.closest("a[href], button") : null;
  // A link that leads further into the panel is the exception.
  if (item instanceof HTMLAnchorElement && !document.getElementById(item.hash.slice(1))?.closest(".popover"))
    item.closest<HTMLElement>(".popover:popover-open")?.hidePopover();
  const menu = item?.closest<HTMLElement>(".menu");
  if (!item || !menu?.matches(":popover-open") || menu.contains(item.closest("dialog"))) return;
  // What is shown inside the menu would be hidden with it.
  const opensInside = item instanceof HTMLButtonElement && menu.contains(item.popoverTargetElement);
  if (!opensInside && !item.matches("[aria-expanded], [aria-disabled=true], form:invalid *")) outermost(menu).hidePopover();
}

function outermost(menu: HTMLElement): HTMLElement {
  const outer = menu.parentElement?.closest<HTMLElement>(".menu");
  return outer ? outermost(outer) : menu;
}
