/** All that the plain fields of comments and suggestions need of the editor, as one lazy module. */
export { openPassage, rewordPassage } from "./passage/passage.ts";
export { closeFence, commentAsMarkdown, commentAsTyped } from "./markdown.ts";
