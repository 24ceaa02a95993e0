/** Finds the elements that Mermaid 11.17 drew for each box, arrow and message. */
import mermaid from "mermaid";
import type { Identity } from "../shapes.ts";

export interface PartElements extends Omit<Identity, "label"> {
  /** A box, or an arrow's label. */
  areas: SVGElement[];
  paths: SVGGeometryElement[];
}

/** What is used of Mermaid's `FlowDB`, whose type the package does not export. */
interface Flowchart {
  getVertices(): Map<string, { id: string; domId: string }>;
  getEdges(): { id: string; start: string; end: string; stroke: string }[];
  getSubGraphs(): { id: string; nodes: string[] }[];
}

/** Returns none for another kind of diagram, or unless each part was drawn exactly once. */
export async function findParts(svg: SVGSVGElement, source: string): Promise<PartElements[]> {
  const kind = svg.getAttribute("aria-roledescription") ?? "";
  if (kind === "sequence") return inSequence(svg);
  if (!kind.startsWith("flowchart")) return [];
  const parts = inFlowchart(svg, (await mermaid.mermaidAPI.getDiagramFromText(source)).db as unknown as Flowchart);
  return parts.every(({ target, areas, paths }) => (target === null ? areas : paths).length === 1) ? parts : [];
}

function inFlowchart(svg: SVGSVGElement, chart: Flowchart): PartElements[] {
  const groups = chart.getSubGraphs();
  const find = <Found extends SVGElement>(selector: string, attribute: string, value: string): Found[] => [
    ...svg.querySelectorAll<Found>(`${selector}[${attribute}="${CSS.escape(value)}"]`),
  ];
  const boxes = [...chart.getVertices().values()].filter(({ id }) => groups.every((group) => group.id !== id));
  const arrows = chart.getEdges().filter(({ stroke }) => stroke !== "invisible");
  return [
    ...boxes.map(({ id, domId }) => {
      const group = groups.findIndex(({ nodes }) => nodes.includes(id));
      return { id, target: null, group: group < 0 ? null : group, areas: find("g", "id", `${svg.id}-${domId}`), paths: [] };
    }),
    ...arrows.map(({ id, start, end }) => {
      const areas = find(".edgeLabel > .label", "data-id", id).filter(({ textContent }) => textContent.trim() !== "");
      return { id: start, target: end, group: null, areas, paths: find<SVGPathElement>("[data-et=edge]", "data-id", id) };
    }),
  ];
}

/** A message's words are the texts that were drawn since the message before. */
function inSequence(svg: SVGSVGElement): PartElements[] {
  const [parts, words] = [[] as PartElements[], [] as SVGElement[]];
  for (const element of svg.querySelectorAll<SVGGeometryElement>("[data-et=participant], [data-et=message], .messageText")) {
    const { et, id = "", from = "", to = "" } = element.dataset;
    if (et === "participant") parts.push({ id, target: null, group: null, areas: [element], paths: [] });
    else if (et === "message") parts.push({ id: from, target: to, group: null, areas: words.splice(0), paths: [element] });
    else words.push(element);
  }
  return parts;
}
