/** Imports a style sheet as text, with font URLs rewritten by `build.mjs`. */
declare module "*.css" {
  const text: string;
  export default text;
}
