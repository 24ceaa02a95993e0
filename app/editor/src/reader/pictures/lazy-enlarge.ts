/** Adds the Enlarge button to standalone architecture diagrams on first hover or focus. */

const DIAGRAM_CONTAINERS = ".architecture-picture > .diagram, .map-picture, .model-picture";

/** Listens on the window, because diagrams come and go with navigation. */
export function installEnlargeButtons(): void {
  const onEnter = ({ target }: Event) => {
    const container = target instanceof Element && target.closest<HTMLElement>(DIAGRAM_CONTAINERS);
    // If loading fails there is no button, and the next event retries.
    if (container) void import("./enlarge.ts").then(({ addEnlargeButton }) => addEnlargeButton(container)).catch(() => undefined);
  };
  addEventListener("pointerover", onEnter);
  addEventListener("focusin", onEnter);
}
