/** The looks of a diagram's parts, signs and list of changes. In the viewer, `--zoom` keeps marks at their size. */
export const STYLE = `
.diagram-parts { --px: calc(1px / var(--zoom, 1)); position: absolute; inset: var(--rim, 0) var(--rim, 0) auto; min-inline-size: var(--least-width, 0); inline-size: calc(var(--width) * 1px); max-inline-size: calc(100% - 2 * var(--rim, 0px));
  aspect-ratio: var(--width) / var(--height); margin-inline: auto; border-radius: var(--radius-small); outline-offset: 4px; pointer-events: none }
.diagram-parts:has([data-selected]) { outline-color: transparent }
.cm-diagram > .diagram:has(> .diagram-parts) { position: relative }
.diagram-frame:has(.diagram-parts:focus-visible) > .diagram-buttons::before { flex: 1; padding-inline: 6px; overflow: hidden; color: var(--text-muted); font-size: var(--size-xs);
  text-overflow: ellipsis; content: "Arrow keys choose a part, and Enter comments" }
.before-after .diagram-buttons::before { margin-inline-start: 4rem }
.diagram-sign[data-sign="~"]::before { font-size: 1.35em; font-weight: 500 }
[data-pointing] { --zoom-cursor: pointer }
.diagram-parts > .diagram-part.diagram-part { --ring: transparent; --glow: transparent; position: absolute; outline: none }
.diagram-part :is(i, svg) { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; overflow: visible }
.diagram-part.is-box > i { border-radius: calc(6 * var(--px)); outline: calc(2 * var(--px)) solid var(--ring); box-shadow: inset 0 0 0 var(--px) var(--glow), 0 0 0 calc(3 * var(--px)) var(--glow) }
.diagram-part path { fill: none; stroke: var(--line, var(--glow)); stroke-width: 9; stroke-linecap: round; stroke-linejoin: round }
.diagram-parts > .diagram-part.diagram-part {
  &[data-marked] { --glow: oklch(.82 .15 82 / .45) }
  &[data-marked="active"] { --glow: oklch(.8 .17 75 / .65) }
  &[data-hover] { --ring: color-mix(in oklch, var(--focus) 45%, transparent); --line: color-mix(in oklch, var(--focus) 22%, transparent) }
  &:is([data-selected], [data-draft]) { --ring: var(--focus); --line: color-mix(in oklch, var(--focus) 45%, transparent) }
}
.diagram-sign { --side: 16px; display: grid; flex: none; place-content: center; inline-size: var(--side); block-size: var(--side); border-radius: 25%;
  background: var(--warning); color: var(--surface); font: 700 calc(.8 * var(--side)) / 1 var(--font-ui); print-color-adjust: exact }
.diagram-sign::before { content: attr(data-sign) }
.diagram-sign[data-sign="+"] { background: var(--success) }
.diagram-sign[data-sign="−"] { background: var(--danger) }
.diagram-parts { container-type: inline-size }
.diagram-parts > .diagram-sign { --side: max(9 * var(--px), 1400cqi / var(--width)); position: absolute; z-index: 1; translate: -50% -50% }
.diagram-parts > .at-label { translate: -130% -50% }
.diagram-parts > .at-line { translate: -50% -125% }
.diagram-views { display: grid; grid-template-columns: minmax(0, 1fr) }
.diagram-views > * { position: relative; grid-area: 1 / 1 }
.diagram-views > [inert] { visibility: hidden }
.diagram-buttons > .segments { order: -1; margin-inline-end: auto }
.diagram-changes { display: flex; align-items: end; gap: var(--space-2); padding: 5px 6px 5px 12px; border-block-start: 1px solid var(--border); font-size: var(--size-sm) }
.diagram-changes > div { flex: 1; min-inline-size: 0; align-self: center; overflow-wrap: anywhere }
.diagram-changes [role="listitem"] { display: flex; gap: var(--space-2); line-height: 24px }
.diagram-changes .diagram-sign { margin-block-start: 4px }
.diagram-changes [aria-expanded="true"] { background: var(--surface-hover) }
.large-picture .diagram-parts { position: relative; inline-size: min(100cqw, 100cqh * var(--width) / var(--height)); margin: auto }
.part-sheet { position: absolute; inset: auto 0 0; z-index: 1; display: grid; grid-template-columns: minmax(0, 1fr) auto auto; align-items: center; gap: var(--space-2);
  max-inline-size: 32rem; margin-inline: auto; padding: var(--space-3) var(--space-4) max(var(--space-4), env(safe-area-inset-bottom));
  border-radius: 14px 14px 0 0; background: var(--surface-raised); box-shadow: var(--shadow-high), 0 0 0 1px var(--border); overflow-wrap: anywhere }
.part-sheet > div { grid-column: 1 / -1; display: flex; gap: var(--space-2) }
.part-sheet > div > * { flex: 1 }
@media (forced-colors: active) { .diagram-parts, .diagram-sign { forced-color-adjust: none } }
@media print { .diagram-part { display: none } }
`;
