//! The attribute `testkit::test`.

use proc_macro::TokenStream;
use quote::quote;
use syn::{ItemFn, parse_macro_input};

/// Declares a test. One that takes a `PgPool` borrows an empty, migrated database. These options say what else holds for it:
///
/// * `slow`: it drives other programs or a whole permission table, so `make test-slow` runs it.
/// * `own_database`: it changes the schema or the database's settings, kills connections or closes the pool.
/// * `no_schema`: it gets a database of its own without any table.
/// * `own_process`: it depends on something that a process has only once, such as a static or a limit.
#[proc_macro_attribute]
pub fn test(options: TokenStream, item: TokenStream) -> TokenStream {
    let (mut ignore, mut lend, mut has_own_process) = (None, quote!(with_warm_database), false);
    let parser = syn::meta::parser(|option| {
        match option.path.require_ident()?.to_string().as_str() {
            "slow" => ignore = Some(quote!(#[ignore = "slow: make test-slow"])),
            "own_database" => lend = quote!(with_own_database),
            "no_schema" => lend = quote!(with_no_schema),
            "own_process" => has_own_process = true,
            _ => return Err(option.error("expected slow, own_database, no_schema or own_process")),
        }
        Ok(())
    });
    parse_macro_input!(options with parser);
    let ItemFn { attrs, sig, block, .. } = parse_macro_input!(item);
    let name = &sig.ident;

    // The futures are boxed, so that the code that runs them is compiled once and not for each test.
    let mut run = match (sig.asyncness, sig.inputs.is_empty()) {
        (None, _) => quote!(#name()),
        (Some(_), true) => quote!(::testkit::run::without_database(|| Box::pin(#name()))),
        (Some(_), false) => quote!(::testkit::run::#lend(|db| Box::pin(#name(db)))),
    };
    if has_own_process {
        run = quote!(::testkit::run::in_own_process(module_path!(), stringify!(#name), || #run));
    }
    quote! {
        #[::core::prelude::v1::test]
        #ignore
        #(#attrs)*
        fn #name() {
            #sig #block
            #run;
        }
    }
    .into()
}
