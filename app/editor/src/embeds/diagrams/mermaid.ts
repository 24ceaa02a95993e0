/**
 * Renders Mermaid diagrams one at a time in a hidden iframe with an opaque origin, which contains any exploit. Only the image and
 * checked numbers and text come back, and a frame that times out is discarded.
 */
import { isTyping } from "../../base/dom/typing.ts";
import { readShapes, type Shape, type Sign } from "./shapes.ts";

export interface Drawn {
  svg: string;
  width: number;
  height: number;
  title: string;
  shapes: Shape[];
  /** The narrowest width at which its labels can be read, in px. */
  leastWidth: number;
  /** The source's labels that it does not show whole. */
  missing: string[];
}

export interface Failure {
  error: string;
  /** Set if Mermaid refused the source: the line of the fault from 1, or null. */
  line?: number | null;
}

export type Drawing = Drawn | Failure;

export interface DrawRequest {
  id: number;
  source: string;
  dark: boolean;
  /** Asks for the shapes, and for outlines around the parts with these keys. */
  signs?: Record<string, Sign> | undefined;
  /** Asks only whether the source parses. */
  isCheck?: boolean;
}

/** Limits how much of a reader's CPU a hostile diagram can use. */
const RENDER_TIMEOUT_MS = 5_000;
/** For loading Mermaid itself, about 800 KB. */
const LOAD_TIMEOUT_MS = 30_000;
const TYPING_POLL_MS = 50;
/** No label is shown smaller, in px. */
const LEAST_FONT = 11;
/** A diagram with one tiny label would otherwise fill several screens. */
const MAX_SCALE = 1.6;
/** The oldest drawing is evicted first. */
const CACHE_SIZE = 100;

const drawings = new Map<string, Drawing>();
let queue: Promise<unknown> = Promise.resolve();
let frame: Promise<HTMLIFrameElement> | null = null;
let lastId = 0;

/** Renders a diagram after all earlier requests. Never rejects. */
export function draw(source: string, dark: boolean, signs?: Record<string, Sign>): Promise<Drawing> {
  const key = JSON.stringify([source, dark, signs]);
  const known = drawings.get(key);
  if (known) return Promise.resolve(known);
  const drawing = queue.then(() => drawings.get(key) ?? drawNow({ source, dark, signs }));
  queue = drawing;
  return drawing.then((result) => {
    // Errors are not cached, because they may be timeouts.
    if ("svg" in result) addToCache(key, result);
    return result;
  });
}

/** Whether Mermaid refuses a source. */
export async function isBroken(source: string): Promise<boolean> {
  const checked = queue.then(() => drawNow({ source, dark: false, isCheck: true }));
  queue = checked;
  return "line" in (await checked);
}

function addToCache(key: string, drawing: Drawing): void {
  drawings.set(key, drawing);
  const oldest = drawings.keys().next();
  if (drawings.size > CACHE_SIZE && !oldest.done) drawings.delete(oldest.value);
}

async function drawNow(request: Omit<DrawRequest, "id">): Promise<Drawing> {
  // The service worker does not serve a frame with an opaque origin, so Mermaid needs the network.
  if (!frame && !navigator.onLine) return { error: "This diagram will appear when you are back online." };
  try {
    frame ??= loadFrame();
    const ready = await frame;
    // Some browsers run the frame on the page's thread, where a large diagram would hold up the next key.
    while (isTyping()) await new Promise((resolve) => setTimeout(resolve, TYPING_POLL_MS));
    return await requestDrawing(ready, { id: ++lastId, ...request });
  } catch {
    void frame?.then((old) => old.remove()).catch(() => undefined);
    frame = null;
    return { error: "This diagram could not be drawn in time." };
  }
}

function loadFrame(): Promise<HTMLIFrameElement> {
  const element = document.createElement("iframe");
  element.setAttribute("sandbox", "allow-scripts");
  element.title = "Draws diagrams";
  element.tabIndex = -1;
  element.setAttribute("aria-hidden", "true");
  // Invisible but laid out, because the frame measures each drawing.
  Object.assign(element.style, { position: "fixed", insetInlineStart: "-3000px", insetBlockStart: "0", inlineSize: "1200px", blockSize: "800px", border: "0", visibility: "hidden" });
  element.src = new URL("mermaid-frame.html", import.meta.url).href;
  const ready = waitForMessage(element, LOAD_TIMEOUT_MS, (data) => (data === "ready" ? element : null));
  document.body.append(element);
  ready.catch(() => element.remove());
  return ready;
}

function requestDrawing(element: HTMLIFrameElement, request: DrawRequest): Promise<Drawing> {
  const response = waitForMessage(element, RENDER_TIMEOUT_MS, (data) => asDrawing(data, request.id));
  // An opaque origin can only be addressed as "*". The frame is ours, and the source is no secret from it.
  element.contentWindow?.postMessage(request, "*");
  return response;
}

/** Resolves with the frame's first message that `read` accepts, or rejects on timeout. */
function waitForMessage<T>(element: HTMLIFrameElement, timeout: number, read: (data: unknown) => T | null): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      removeEventListener("message", listen);
      reject(new Error("timeout"));
    }, timeout);
    const listen = (event: MessageEvent<unknown>) => {
      if (event.source !== element.contentWindow) return;
      const value = read(event.data);
      if (value === null) return;
      clearTimeout(timer);
      removeEventListener("message", listen);
      resolve(value);
    };
    addEventListener("message", listen);
  });
}

/** Validates a reply, because the frame is untrusted. */
function asDrawing(data: unknown, id: number): Drawing | null {
  if (typeof data !== "object" || data === null) return null;
  const response = data as Record<string, unknown>;
  if (response["id"] !== id) return null;
  const { svg, width, height, title, shapes, smallest, missing, error, line } = response;
  if (typeof error === "string") return { error: error.slice(0, 300), line: Number.isInteger(line) ? Number(line) : null };
  if (typeof svg !== "string" || typeof width !== "number" || typeof height !== "number") return { error: "This diagram could not be drawn." };
  return {
    svg,
    width,
    height,
    title: typeof title === "string" ? title.slice(0, 300) : "",
    shapes: readShapes(shapes, width, height),
    leastWidth: Math.ceil(width * Math.min(MAX_SCALE, LEAST_FONT / Number(smallest) || 0)),
    missing: Array.isArray(missing) ? missing.map(String) : [],
  };
}
