//! Follows a diagram's messages in time, to tell calls from replies and to see who set off each call.

use super::arrows::Arrow;
use super::syntax::{Diagram, Message};
use crate::{ComponentKind, DependencyMode};

/// An arrow, with the message that first drew it.
struct Drawn<'a> {
    arrow: Arrow,
    message: &'a Message,
    story: usize,
}

/// A story is all that follows from a participant that acts without being called, and has that participant's index.
pub struct Stories<'a> {
    kinds: &'a [Option<ComponentKind>],
    drawn: Vec<Drawn<'a>>,
    /// For each participant, the indexes of the arrows that start at it.
    outgoing: Vec<Vec<usize>>,
    /// For each participant, the story in which it was last addressed.
    current: Vec<Option<usize>>,
    pub replies: usize,
}

impl<'a> Stories<'a> {
    pub fn new(diagram: &'a Diagram, kinds: &'a [Option<ComponentKind>]) -> Self {
        let count = diagram.participants.len();
        let mut stories = Self { kinds, drawn: Vec::new(), outgoing: vec![Vec::new(); count], current: vec![None; count], replies: 0 };
        diagram.messages.iter().filter(|message| message.from != message.to).for_each(|message| stories.add(message));
        stories
    }

    /// Returns each story's arrows. Every arrow starts where its story has been.
    pub fn into_arrows(self) -> Vec<Vec<Arrow>> {
        let mut stories: Vec<Vec<Arrow>> = Vec::new();
        for Drawn { arrow, story, .. } in self.drawn {
            match stories.iter_mut().find(|arrows| arrows[0].from == story) {
                Some(arrows) => arrows.push(arrow),
                None => stories.push(vec![arrow]),
            }
        }
        stories
    }

    fn add(&mut self, message: &'a Message) {
        let &Message { from, to, is_dotted, is_async, .. } = message;
        // A dotted line is an event until it is answered.
        let mode = if is_async || is_dotted { DependencyMode::Send } else { DependencyMode::Call };
        let mut story = self.current[from].unwrap_or(from);
        if let Some(same) = self.find(story, from, to) {
            same.arrow.mode = same.arrow.mode.min(mode);
        } else if let Some(answered) = self.answered_by(message, story) {
            self.replies += 1;
            let is_queue = self.is(to, ComponentKind::Queue) || self.is(from, ComponentKind::Queue);
            let Drawn { arrow, message: first, story: its_story } = &mut self.drawn[answered];
            if (first.from, first.to) == (to, from) && !first.is_async && !is_queue {
                arrow.mode = DependencyMode::Call;
            }
            story = *its_story;
        } else {
            self.draw(Drawn { arrow: Arrow { from, to, mode }, message, story });
        }
        (self.current[from], self.current[to]) = (Some(story), Some(story));
    }

    fn draw(&mut self, drawn: Drawn<'a>) {
        self.outgoing[drawn.arrow.from].push(self.drawn.len());
        self.drawn.push(drawn);
    }

    fn find(&mut self, story: usize, from: usize, to: usize) -> Option<&mut Drawn<'a>> {
        let index = self.outgoing[from].iter().copied().find(|one| (self.drawn[*one].story, self.drawn[*one].arrow.to) == (story, to))?;
        self.drawn.get_mut(index)
    }

    fn is(&self, participant: usize, kind: ComponentKind) -> bool {
        self.kinds[participant] == Some(kind)
    }

    /// Returns the arrow that a message answers. Many authors draw replies with solid lines, so the direction counts more than the line.
    fn answered_by(&self, &Message { from, to, is_dotted, is_async, .. }: &Message, story: usize) -> Option<usize> {
        let find = |fits: &dyn Fn(&Drawn) -> bool| self.outgoing[to].iter().copied().rfind(|one| fits(&self.drawn[*one]));
        let is_client = self.is(to, ComponentKind::Client);
        let is_direct = |one: &Drawn| one.arrow.to == from && (is_client || is_dotted || !is_async);
        let is_relayed = |one: &Drawn| is_client || is_dotted && !is_async && one.arrow.mode == DependencyMode::Call;
        // In another story, a queue does not answer its subscriber but gives it work.
        let is_late = is_client || is_dotted && !self.is(from, ComponentKind::Queue);
        find(&|one| one.story == story && is_direct(one))
            .or_else(|| find(&|one| one.story == story && is_relayed(one)))
            .or_else(|| find(&|one| is_direct(one) && is_late))
    }
}
