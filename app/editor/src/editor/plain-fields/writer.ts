/** All that the plain fields of comments, suggestions and conflicts need of the editor, as one lazy module. */
export { conflictWords, rewordConflict } from "./passage/conflict.ts";
export { openPassage, rewordPassage } from "./passage/passage.ts";
export { closeFence, commentAsMarkdown, commentAsTyped } from "./markdown.ts";
