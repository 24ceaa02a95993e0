//! A limit on the work of one analysis, so that no text can keep a processor busy.

use std::cell::Cell;
use std::sync::OnceLock;

/// The steps of one analysis. A step is about as much work as following one arrow.
const STEPS: usize = 16_000_000;

/// The steps between two reports of progress, which take well under a millisecond.
const STEPS_PER_REPORT: usize = 1 << 16;

static ON_PROGRESS: OnceLock<fn()> = OnceLock::new();

/// Has every analysis call `report` as it proceeds, so that a server can pause a costly one. Only the first call counts.
pub fn on_progress(report: fn()) {
    ON_PROGRESS.get_or_init(|| report);
}

/// The steps that are left.
pub struct Budget {
    left: Cell<usize>,
}

impl Budget {
    pub fn new() -> Self {
        Self { left: Cell::new(STEPS) }
    }

    /// Takes some steps. Returns `None` if too few are left.
    pub fn spend(&self, steps: usize) -> Option<()> {
        let before = self.left.replace(self.left.get().saturating_sub(steps));
        if before / STEPS_PER_REPORT != self.left.get() / STEPS_PER_REPORT
            && let Some(report) = ON_PROGRESS.get()
        {
            report();
        }
        (!self.is_used_up()).then_some(())
    }

    pub fn is_used_up(&self) -> bool {
        self.left.get() == 0
    }

    /// Runs work with half of the remaining steps, so that one hard flow leaves some for the others.
    pub fn with_half<T>(&self, work: impl FnOnce(&Self) -> T) -> T {
        let kept = self.left.get().div_ceil(2);
        let half = Self { left: Cell::new(self.left.get() - kept) };
        let result = work(&half);
        self.left.set(kept + half.left.get());
        result
    }
}
