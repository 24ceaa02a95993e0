export { mountPalette } from "./palette.ts";
