export { openComparison } from "./comparison.ts";
export { openReader } from "./reader.ts";
