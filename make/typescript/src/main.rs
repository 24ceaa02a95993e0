//! Prints the TypeScript types of the data that Rust and the browser's scripts exchange. `make types` formats and stores them.
//!
//! This file lists what the scripts use. The types that those contain follow by themselves.

mod declarations;

use model::bridge::{diagrams, events, marks, meeting, options};

use self::declarations::Declarations;

fn main() {
    let mut file = Declarations::default();
    add_operations(&mut file);
    add_messages(&mut file);
    print!("{file}");
}

fn add_operations(file: &mut Declarations) {
    file.add_operation::<api::accounts::ChangePassword>();
    file.add_operation::<api::accounts::GetMe>();
    file.add_operation::<api::architectures::AnalyseSequence>();
    file.add_operation::<api::architectures::ListDiagramParts>();
    file.add_operation::<api::archives::AttachFile>();
    file.add_operation::<api::archives::DecodeFile>();
    file.add_operation::<api::archives::DescribeFiles>();
    file.add_operation::<api::archives::FindFile>();
    file.add_operation::<api::archives::ImportFile>();
    file.add_operation::<api::archives::KeepFile>();
    file.add_operation::<api::archives::MoveFile>();
    file.add_operation::<api::archives::PlanImport>();
    file.add_operation::<api::archives::RememberChoices>();
    file.add_operation::<api::archives::UpdateFromFile>();
    file.add_operation::<api::designs::FindDesigns>();
    file.add_operation::<api::designs::GetCarriedNames>();
    file.add_operation::<api::designs::GetDesignCards>();
    file.add_operation::<api::designs::ListActiveDesigns>();
    file.add_operation::<api::fields::ListFieldDrafts>();
    file.add_operation::<api::fields::SaveFieldDraft>();
    file.add_operation::<api::groups::ListGroups>();
    file.add_operation::<api::pictures::ListPictures>();
    file.add_operation::<api::pictures::ReplacePicture>();
    file.add_operation::<api::proposals::FindCandidates>();
    file.add_operation::<api::proposals::GetProposal>();
    file.add_operation::<api::readers::ListStoredAccess>();
    file.add_operation::<api::reviews::GetReviewBoard>();
    file.add_operation::<api::samples::ContinueAs>();
    file.add_operation::<api::search::SearchTeams>();
    file.add_operation::<api::suggestions::QuoteSource>();
    file.add_operation::<api::suggestions::Suggest>();
    file.add_operation::<api::teams::ListMembers>();
    file.add_operation::<api::threads::ConcludePoint>();
    file.add_operation::<api::threads::ListThreads>();
    file.add_operation::<api::timelines::GetPassageAuthors>();
}

fn add_messages(file: &mut Declarations) {
    file.add::<architecture_browser::Change>();
    file.add::<architecture_browser::Mention>();
    file.add::<architecture_browser::Menu>();
    file.add::<architecture_browser::Preview>();
    file.add::<bus::Hint>();
    file.add::<diagrams::ShownChange>();
    file.add::<diagrams::ShownPart>();
    file.add::<events::TextEvent>();
    file.add::<marks::ThreadMark>();
    file.add::<meeting::MeetingCommand>();
    file.add::<meeting::MeetingPage>();
    file.add::<model::error::AppError>();
    file.add::<model::selection::Selection>();
    file.add::<options::DeviceUser>();
    file.add::<options::EditorOptions>();
}
