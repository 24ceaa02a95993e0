/** Finds the elements that Mermaid drew for each box, arrow and message. */
import type { Prepared } from "mermaid";
import type { Identity } from "../shapes.ts";

export interface PartElements extends Omit<Identity, "label"> {
  /** A box, or an arrow's label. */
  areas: SVGElement[];
  paths: SVGGeometryElement[];
}

/** What is used of Mermaid's `FlowModel`, whose type the package does not export. */
interface Flowchart {
  vertices: { id: string }[];
  edges: { id: string; start: string; end: string; stroke: string }[];
  subgraphs: { id: string; nodes: string[] }[];
}

/** The same of its `SequenceModel`. */
interface Sequence {
  participants: { id: string }[];
  statements: Statement[];
}

type Statement =
  | { kind: "message"; ast: string; from: string; to: string }
  | { kind: "fragment"; sections: { statements: Statement[] }[] }
  | { kind: "rect"; statements: Statement[] }
  | { kind: "note" | "activation" | "autonumber" };

/** Returns none for another kind of diagram, or unless each part was drawn exactly once. */
export function findParts(svg: SVGSVGElement, { diagramType, parse: { model } }: Prepared): PartElements[] {
  const isFlowchart = diagramType.startsWith("flowchart");
  if (!isFlowchart && diagramType !== "sequence") return [];
  const parts = isFlowchart ? inFlowchart(svg, model as Flowchart) : inSequence(svg, model as Sequence);
  return parts.every(({ target, areas, paths }) => (target === null ? areas : paths).length === 1) ? parts : [];
}

function inFlowchart(svg: SVGSVGElement, { vertices, edges, subgraphs }: Flowchart): PartElements[] {
  const [nodes, labels] = [byId(svg, ".nodes > .node"), byId(svg, ".edgeLabels > .edgeLabel")];
  const lines = byId<SVGPathElement>(svg, ".edgePaths > .edge > path:first-of-type");
  const boxes = vertices.filter(({ id }) => subgraphs.every((group) => group.id !== id));
  const arrows = edges.filter(({ stroke }) => stroke !== "invisible");
  return [
    ...boxes.map(({ id }) => {
      const group = subgraphs.findIndex((subgraph) => subgraph.nodes.includes(id));
      return { id, target: null, group: group < 0 ? null : group, areas: nodes(id), paths: [] };
    }),
    ...arrows.map(({ id, start, end }) => ({ id: start, target: end, group: null, areas: labels(id), paths: lines(id) })),
  ];
}

function inSequence(svg: SVGSVGElement, { participants, statements }: Sequence): PartElements[] {
  const [heads, labels] = [byId(svg, ".participant > .actor-top"), byId(svg, ".message > .messageText")];
  const lines = byId<SVGGeometryElement>(svg, ".message > :is(.messageLine0, .messageLine1)");
  const messages = (statement: Statement): PartElements[] => {
    if (statement.kind === "fragment") return statement.sections.flatMap((section) => section.statements.flatMap(messages));
    if (statement.kind === "rect") return statement.statements.flatMap(messages);
    if (statement.kind !== "message") return [];
    return [{ id: statement.from, target: statement.to, group: null, areas: labels(statement.ast), paths: lines(statement.ast) }];
  };
  return [
    ...participants.map(({ id }) => ({ id, target: null, group: null, areas: heads(id), paths: [] })),
    ...statements.flatMap(messages),
  ];
}

/** Looks elements up by the id that they or their group have. A diagram that is drawn inside a box has ids of its own, and is left out. */
function byId<Found extends SVGElement>(svg: SVGSVGElement, selector: string): (id: string) => Found[] {
  const found = new Map<string, Found[]>();
  for (const element of svg.querySelectorAll<Found>(selector)) {
    const id = element.closest<SVGElement>("[data-id]")?.dataset["id"] ?? "";
    if (element.ownerSVGElement === svg) found.set(id, [...(found.get(id) ?? []), element]);
  }
  return (id) => found.get(id) ?? [];
}
