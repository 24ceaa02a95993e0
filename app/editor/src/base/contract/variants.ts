/** Other forms of the generated types. Each names its fields through Rust's type, so a renamed field fails to compile. */

/** Makes some fields optional. */
export type Optional<T, Keys extends keyof T> = Omit<T, Keys> & Partial<Pick<T, Keys>>;

/** A Rust enum's variants that have data, as one object in which any variant can be looked up. */
export type Variants<Enum> = { [Variant in Extract<Enum, object> as keyof Variant]?: Variant[keyof Variant] };

/** Turns each `{ name: fields }` of a Rust enum into `{ type: name, ...fields }`. */
export type Tagged<Enum> = Enum extends object ? { [Name in keyof Enum]: { type: Name } & Enum[Name] }[keyof Enum] : never;
