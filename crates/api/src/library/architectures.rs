//! The architecture that a text describes, simulated failures in it, and the clicks that write into it.
//!
//! Such a click is an edit of the live text if the caller is an author who may edit it now, and otherwise a suggestion.

use model::architecture::{ArchitecturePage, ArchitectureQuery};
use model::architecture_edit::{ArchitectureEdit, DiagramParts, FindingName, SequenceAnalysis, SequenceChoice};
use model::ids::ProposalId;
use model::revision::ComparisonSide;

use self::answers::Findings;
use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema};

pub mod answers;

operations! {
    /// Analyses the architecture in one of a proposal's texts.
    GetArchitecture {
        proposal: ProposalId,
        text: ComparisonSide,
        #[serde(flatten)]
        query: ArchitectureQuery,
    } -> ArchitecturePage, rpc: "/rpc/architectures/get", continue_as: true;

    /// Analyses the architecture in a design's accepted text.
    GetAcceptedArchitecture {
        team: String,
        number: i32,
        /// Without it, the newest. An open page keeps the version that it shows.
        version: Option<i32>,
        query: ArchitectureQuery,
    } -> ArchitecturePage, rpc: "/rpc/architectures/accepted", continue_as: true;

    /// Writes the words of one of a question's answers. Role: commenter. Conflicts: `finding-gone`, `not-open`, `too-many-threads`.
    AnswerFinding { proposal: ProposalId, finding: FindingName, words: String } -> ArchitectureEdit,
        rpc: "/rpc/architectures/answer", continue_as: true;

    /// Writes the comment that accepts a finding. Role: commenter. Conflicts: `finding-gone`, `not-open`, `too-many-threads`.
    AcceptFinding { proposal: ProposalId, finding: FindingName, reason: String } -> ArchitectureEdit,
        rpc: "/rpc/architectures/accept", continue_as: true;

    /// Analyses one of a proposal's texts with the flow of a Mermaid sequence diagram, given as its source. Changes nothing.
    AnalyseSequence {
        proposal: ProposalId,
        text: ComparisonSide,
        diagram: String,
        /// Without a choice, the diagram's title names the flow, and every participant but an actor can fail.
        choice: Option<SequenceChoice>,
    } -> SequenceAnalysis, rpc: "/rpc/architectures/analyse_sequence", typescript: true, continue_as: true;

    /// Lists the boxes, arrows and messages of a fenced Mermaid block that the editor shows, as JSON. Changes nothing.
    ListDiagramParts { proposal: ProposalId, block: String } -> DiagramParts, rpc: "/rpc/architectures/diagram_parts", typescript: true, continue_as: true;

    /// Analyses a proposal's live text.
    #[derive(ToSchema)]
    GetFindings {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> Findings, rest: {
        route: Get("/proposals/{id}/findings"), id: "get_findings", tag: "architecture",
        summary: "Analyse the architecture in a proposal's live text.",
        answer: Answer::json::<Self, Findings>(200, "The analysis"),
    };

    /// Analyses a text that is not saved.
    #[derive(ToSchema)]
    #[schema(as = TextToAnalyse, description = "A text with `architecture` blocks.")]
    AnalyseText {
        /// The team's slug
        team: String,
        /// At most 5 MB.
        markdown: String,
    } -> Findings, limit: Text, rest: {
        route: Post("/teams/{slug}/findings"), id: "analyse", tag: "architecture",
        summary: "Analyse the architecture in a text without saving it.",
        answer: Answer::json::<Self, Findings>(200, "The analysis"),
    };
}
