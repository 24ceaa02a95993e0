//! The shape of each kind of component. Shapes make the diagram readable without colour.

use crate::ComponentKind;
use crate::layout::Rect;

/// Returns the path of a box. Inner lines follow the outline's `Z`.
pub fn outline(kind: ComponentKind, Rect { x, y, width, height }: Rect) -> String {
    let (right, bottom) = (x + width, y + height);
    // A box whose corners are rounded or cut.
    let cornered = |across: i32, down: i32, is_round: bool| {
        let corner = if is_round { format!("a{across} {down} 0 0 1 ") } else { "l".to_owned() };
        let (top, side) = (width - 2 * across, height - 2 * down);
        format!(
            "M{} {y}h{top}{corner}{across} {down}v{side}{corner}-{across} {down}h-{top}{corner}-{across} -{down}v-{side}{corner}{across} -{down}Z",
            x + across
        )
    };
    match kind {
        // A pill.
        ComponentKind::Client => cornered(20, height.min(44) / 2, true),
        ComponentKind::Service => cornered(6, 6, true),
        // A cylinder.
        ComponentKind::Database => cornered(width / 2, 6, true) + &format!("M{x} {}a{} 6 0 0 0 {width} 0", y + 6, width / 2),
        // A bucket.
        ComponentKind::Storage => format!("M{x} {y}H{right}L{} {bottom}H{}Z", right - 9, x + 9),
        // A ticket with its corners cut.
        ComponentKind::Cache => cornered(11, 11, false),
        // A pipe.
        ComponentKind::Queue => cornered(7, height / 2, true) + &format!("M{} {y}a7 {} 0 0 0 0 {height}", right - 7, height / 2),
        // A box in a box.
        ComponentKind::External => format!("M{x} {y}H{right}V{bottom}H{x}ZM{} {}H{}V{}H{0}Z", x + 3, y + 3, right - 3, bottom - 3),
    }
}
