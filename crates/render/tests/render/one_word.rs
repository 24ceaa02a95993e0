//! One word changes anywhere, with or without a change of structure around it: the comparison shows that word marked, and no other.

use proptest::prelude::*;
use proptest::sample::{Index, select};

use super::html;
use super::marks::Marks;

/// Recur throughout a text, so that unrelated blocks are a little alike.
const COMMON_WORDS: [&str; 4] = ["the", "is", "of", "20"];
const NEW_WORD: &str = "changed";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Shape {
    /// Each line with this before it: one paragraph, many, headings or a list.
    Lines(&'static str),
    /// A paragraph between these.
    Between(&'static str, &'static str),
    /// A paragraph or heading, and a list.
    Introduced(&'static str),
    NestedList,
    Table,
    /// With this tag for the cells of the first row.
    HtmlTable(&'static str),
}

const SHAPES: [Shape; 17] = [
    Shape::Lines(""),
    Shape::Lines("\n"),
    Shape::Lines("### "),
    Shape::Lines("#### "),
    Shape::Lines("- "),
    Shape::Lines("\n- "),
    Shape::Lines("1. "),
    Shape::Between("```\n", "\n```"),
    Shape::Between("```text\n", "\n```"),
    Shape::Between("**", "**"),
    Shape::Between("[", "](https://a.example)"),
    Shape::Between("<!-- ", " -->"),
    Shape::Introduced(""),
    Shape::Introduced("### "),
    Shape::NestedList,
    Shape::Table,
    Shape::Table,
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Wrapper {
    Quote,
    Details,
}

/// Some lines of equally many words, and how they are set.
#[derive(Clone, Debug)]
struct Section {
    heading: Vec<String>,
    lines: Vec<Vec<String>>,
    shape: Shape,
    /// Innermost first.
    wrappers: Vec<Wrapper>,
}

impl Section {
    fn markdown(&self) -> String {
        let lines: Vec<String> = self.lines.iter().map(|line| line.join(if self.shape == Shape::Table { " | " } else { " " })).collect();
        let each = |before: &str, lines: &[String]| lines.iter().map(|line| format!("{before}{line}")).collect::<Vec<_>>().join("\n");
        let body = match self.shape {
            Shape::Lines(before) => each(before, &lines),
            Shape::Between(before, after) => format!("{before}{}{after}", lines.join("\n")),
            Shape::Introduced(before) => format!("{before}{}\n\n{}", lines[0], each("- ", &lines[1..])),
            Shape::NestedList => format!("- {}\n{}", lines[0], each("  - ", &lines[1..])),
            Shape::Table => format!("| {}\n{}|\n{}", lines[0], "|---".repeat(self.lines[0].len()), each("| ", &lines[1..])),
            Shape::HtmlTable(first) => {
                let row = |(index, line): (usize, &Vec<String>)| {
                    let tag = if index == 0 { first } else { "<td>" };
                    ["<tr>", tag, &line.join(tag), "\n"].concat()
                };
                format!("<table>\n{}</table>", self.lines.iter().enumerate().map(row).collect::<String>())
            }
        };
        let wrapped = self.wrappers.iter().fold(body, |body, wrapper| match wrapper {
            Wrapper::Quote => format!("> {}", body.replace('\n', "\n> ")),
            Wrapper::Details => format!("<details>\n\n{body}\n\n</details>"),
        });
        format!("## {}\n\n{wrapped}\n\n", self.heading.join(" "))
    }
}

fn wrappers() -> impl Strategy<Value = Vec<Wrapper>> {
    prop_oneof![2 => Just(Vec::new()), 1 => prop::collection::vec(select(vec![Wrapper::Quote, Wrapper::Details]), 1..3)]
}

fn design() -> impl Strategy<Value = Vec<Section>> {
    let section = (select(SHAPES.to_vec()), wrappers(), 4..8_usize, prop::collection::vec(any::<(Index, Index)>(), 2..6));
    prop::collection::vec(section, 1..7).prop_map(|sections| {
        let mut fresh = (0..).map(|number| format!("w{number}"));
        let build = |(shape, wrappers, width, lines): (_, _, usize, Vec<(Index, Index)>)| {
            let heading = fresh.by_ref().take(3).collect();
            let line = |(at, common): (Index, Index)| {
                let mut words: Vec<String> = fresh.by_ref().take(width).collect();
                words[at.index(width)] = (*common.get(&COMMON_WORDS)).into();
                words
            };
            Section { heading, lines: lines.into_iter().map(line).collect(), shape, wrappers }
        };
        sections.into_iter().map(build).collect()
    })
}

#[derive(Clone, Debug)]
enum Restructure {
    Nothing,
    Reshape(Shape),
    Rewrap(Vec<Wrapper>),
    MoveSection(Index),
    MoveAndReshape(Index, Shape),
    /// These make the section a table on both sides.
    AddColumn(Index),
    RemoveColumn(Index),
    MoveColumn(Index, Index),
    MoveRow(Index, Index),
}

fn restructure() -> impl Strategy<Value = Restructure> {
    prop_oneof![
        1 => Just(Restructure::Nothing),
        5 => select(SHAPES.to_vec()).prop_map(Restructure::Reshape),
        2 => wrappers().prop_map(Restructure::Rewrap),
        2 => any::<Index>().prop_map(Restructure::MoveSection),
        1 => (any::<Index>(), select(SHAPES.to_vec())).prop_map(|(to, shape)| Restructure::MoveAndReshape(to, shape)),
        1 => any::<Index>().prop_map(Restructure::AddColumn),
        1 => any::<Index>().prop_map(Restructure::RemoveColumn),
        1 => any::<(Index, Index)>().prop_map(|(from, to)| Restructure::MoveColumn(from, to)),
        1 => any::<(Index, Index)>().prop_map(|(from, to)| Restructure::MoveRow(from, to)),
    ]
}

impl Restructure {
    /// Changes the section `at`, and returns the words that this deletes and inserts.
    fn apply(self, old: &mut [Section], new: &mut [Section], at: usize, table: Shape) -> (Vec<String>, Vec<String>) {
        if matches!(self, Self::AddColumn(_) | Self::RemoveColumn(_) | Self::MoveColumn(..) | Self::MoveRow(..)) {
            (old[at].shape, new[at].shape) = (table, table);
        }
        let add_column = |section: &mut Section, column: Index| -> Vec<String> {
            let cells: Vec<String> = (0..section.lines.len()).map(|row| format!("cell{row}")).collect();
            section.lines.iter_mut().zip(&cells).for_each(|(line, cell)| line.insert(column.index(line.len() + 1), cell.clone()));
            cells
        };
        match self {
            Self::Nothing => {}
            Self::Reshape(shape) => new[at].shape = shape,
            Self::Rewrap(wrappers) => new[at].wrappers = wrappers,
            Self::MoveSection(to) => shift(new, at, to),
            Self::MoveAndReshape(to, shape) => {
                new[at].shape = shape;
                shift(new, at, to);
            }
            Self::AddColumn(column) => return (Vec::new(), add_column(&mut new[at], column)),
            Self::RemoveColumn(column) => return (add_column(&mut old[at], column), Vec::new()),
            Self::MoveColumn(from, to) => {
                let from = from.index(new[at].lines[0].len());
                new[at].lines.iter_mut().for_each(|line| shift(line, from, to));
            }
            Self::MoveRow(from, to) => {
                let rows = &mut new[at].lines[1..];
                shift(rows, from.index(rows.len()), to);
            }
        }
        (Vec::new(), Vec::new())
    }
}

fn shift<T>(all: &mut [T], from: usize, to: Index) {
    let to = to.index(all.len());
    if from < to { all[from..=to].rotate_left(1) } else { all[to..=from].rotate_right(1) }
}

fn sorted(mut words: Vec<String>) -> Vec<String> {
    words.sort();
    words
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_changed_word_is_marked_and_visible(
        mut old in design(),
        restructure in restructure(),
        table in select(vec![Shape::Table, Shape::HtmlTable("<th>"), Shape::HtmlTable("<td>")]),
        (section, word) in any::<(Index, Index)>(),
        elsewhere in prop::option::weighted(0.2, any::<Index>()),
    ) {
        let mut new = old.clone();
        let Section { heading, lines, .. } = &mut new[elsewhere.unwrap_or(section).index(old.len())];
        let mut words: Vec<&mut String> = heading.iter_mut().chain(lines.iter_mut().flatten()).collect();
        let old_word = std::mem::replace(words.swap_remove(word.index(words.len())), NEW_WORD.into());
        let at = section.index(old.len());
        let (mut deleted, mut inserted) = restructure.apply(&mut old, &mut new, at, table);
        deleted.push(old_word);
        inserted.push(NEW_WORD.into());

        let [from, to] = [old, new].map(|design| design.iter().map(Section::markdown).collect::<String>());
        let marks = Marks::between(&from, &to);
        prop_assert_eq!((sorted(marks.deleted), sorted(marks.inserted)), (sorted(deleted), sorted(inserted)), "\n{}\n{}\n{}", from, to, marks.html);
        html::check_both_offsets(&from, &to, &marks.html)?;
    }
}
