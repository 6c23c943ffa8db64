//! Reads `messageDelayLevel` as `ScheduleMessageService.parseDelayLevel` does.

/// Returns the longest level in seconds, or `None` if RocketMQ cannot parse the list.
pub(crate) fn longest_delay_seconds(levels: &str) -> Option<u64> {
    let mut longest = 0;
    for level in levels.trim().split(' ') {
        let (number, unit) = level.split_at_checked(level.len().checked_sub(1)?)?;
        let seconds = match unit {
            "s" => 1,
            "m" => 60,
            "h" => 3600,
            "d" => 86_400,
            _ => return None,
        };
        let count = u64::try_from(number.parse::<i64>().ok()?).unwrap_or(0);
        longest = longest.max(count.saturating_mul(seconds));
    }
    Some(longest)
}
