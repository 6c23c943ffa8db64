//! What comes of a loss, as sentences and as JSON.

use serde::Serialize;

use super::json;
use crate::cluster::survival::{CutOff, Fate, Loss, Messages, Outcome, Reason, Sending};
use crate::settings::{Language, Said};

const ONE_NODE: Said = Said("Without one node, whichever it is", "任意一个节点故障时");
const TWO_NODES: Said = Said("Without two nodes, whichever they are", "任意两个节点同时故障时");
const NAMED: Said = Said("Without {}", "{} 故障时");

const GOES_ON: Said = Said("sending goes on", "继续写入");
const GOES_ON_AFTER: Said = Said("sending goes on after {} s at most", "写入最多中断 {} 秒");
/// RocketMQ's clients ask for routes every 30 s, and no server can shorten that.
const CLIENTS: Said = Said(
    "  Clients may need 30 s more to find the new master. `setPollNameServerInterval(1000)` makes it one second.\n",
    "  客户端最多还需 30 秒才能找到新的主节点；设置 `setPollNameServerInterval(1000)` 后只需一秒。\n",
);
const STOPS: Said = Said("sending stops", "写入停止");
const KEPT: Said = Said("no message is lost", "消息不丢失");
const WAIT: Said = Said("some messages wait until it is back", "部分消息要等恢复后才能读取");
const LOST: Said = Said("messages are lost", "会丢失消息");
const WHOLE: Said = Said("{}: {}, and {}.\n", "{}：{}，{}。\n");
const WHOLE_BUT: Said =
    Said("{}: {}, and {}; but some clients may be cut off.\n", "{}：{}，{}；但部分客户端可能中断。\n");

const GROUP: Said = Said("  {}: {} of {} brokers left. {}.\n", "  {}：剩 {} / {} 个 Broker。{}。\n");
const ALIKE: Said = Said("{} and {} more like it", "{} 等 {} 组");

/// Returns the outcome of a loss for people: first the answer, then how each group comes to it.
pub fn text(loss: &Loss, outcome: &Outcome, language: Language) -> String {
    let sending = match (outcome.sending, outcome.pause) {
        (Sending::Stops, _) => STOPS.text(language).to_owned(),
        (Sending::GoesOn, 0) => GOES_ON.text(language).to_owned(),
        (Sending::GoesOn, pause) => GOES_ON_AFTER.with(language, &[&pause.to_string()]),
    };
    let messages = match outcome.messages {
        Messages::Kept => KEPT,
        Messages::Wait => WAIT,
        Messages::Lost => LOST,
    };
    let whole = if outcome.cut_off.is_empty() || outcome.sending == Sending::Stops { WHOLE } else { WHOLE_BUT };
    let answer = whole.with(language, &[&without(loss, language), &sending, messages.text(language)]);
    let mut groups = outcome.groups.iter().fold(answer, |text, fate| text + &group(fate, language));
    if outcome.sending == Sending::GoesOn && outcome.pause > 0 {
        groups += CLIENTS.text(language);
    }
    outcome.cut_off.iter().fold(groups, |text, why| text + "  " + cut_off(*why).text(language) + "\n")
}

fn without(loss: &Loss, language: Language) -> String {
    match loss {
        Loss::OneNode => ONE_NODE.text(language).to_owned(),
        Loss::TwoNodes => TWO_NODES.text(language).to_owned(),
        Loss::Named(names) => NAMED.with(language, &[&names.join(language.pick(" and ", " 和 "))]),
    }
}

fn group(fate: &Fate, language: Language) -> String {
    let (left, brokers) = (fate.left.to_string(), fate.brokers.to_string());
    let others = language.pick(&(fate.count - 1).to_string(), &fate.count.to_string()).to_owned();
    let name = if fate.count == 1 { fate.group.clone() } else { ALIKE.with(language, &[&fate.group, &others]) };
    GROUP.with(language, &[&name, &left, &brokers, reason(fate.reason).text(language)])
}

fn reason(reason: Reason) -> Said {
    match reason {
        Reason::Untouched => Said("Nothing happens to them", "不受影响"),
        Reason::TakenOver => Said("Another one takes over", "由另一个接管"),
        Reason::MasterLeft => Said("The master is one of them", "主节点仍在"),
        Reason::TooFewLeft => Said("That is too few for a message to count as stored", "剩余副本太少，无法确认写入"),
        Reason::NoHeir => Said("In this mode nobody takes over from a master", "此模式不会自动切换主节点"),
        Reason::NoElection => Said("Too few controllers are left to elect a master", "剩余的控制器不足以选出主节点"),
        Reason::HeirGone => Said(
            "Controllers may choose one that has died too, and then nobody takes over until it is back",
            "控制器可能选中同样发生故障的 Broker，要等它恢复后才有主节点",
        ),
        Reason::NoNameServer => {
            Said("No name server is left to tell clients of the next master", "没有 NameServer 告知客户端新的主节点")
        }
        Reason::AddressGone => Said(
            "But clients may know the master by the address of the dead node, though it runs on another",
            "但客户端可能以故障节点的地址访问主节点，而主节点在另一节点上运行",
        ),
    }
}

fn cut_off(why: CutOff) -> Said {
    match why {
        CutOff::AtBrokers => Said(
            "Clients outside know each broker by the address of a node, and it can run on another (RMQ501).",
            "集群外的客户端以节点地址访问 Broker，而 Broker 可能在另一节点上运行（RMQ501）。",
        ),
        CutOff::AtProxies => Said(
            "Clients outside reach the proxies at the address of one node. `proxy.address` can name another way in.",
            "集群外的客户端以某一节点的地址访问 Proxy。可用 `proxy.address` 指定其他入口。",
        ),
        CutOff::NoProxy => Said(
            "No proxy is left: its clients wait about six minutes, until Kubernetes starts it on another node.",
            "没有剩余的 Proxy：其客户端需等待约六分钟，直到 Kubernetes 在另一节点上启动它。",
        ),
        CutOff::NoNameServer => Said(
            "No name server is left: clients that run go on, and new ones cannot connect.",
            "没有剩余的 NameServer：已连接的客户端不受影响，新客户端无法连接。",
        ),
    }
}

/// Returns JSON: the fields of [`Outcome`], with `survived`.
pub fn json(outcome: &Outcome) -> String {
    #[derive(Serialize)]
    struct Answer<'a> {
        survived: bool,
        #[serde(flatten)]
        outcome: &'a Outcome,
    }
    json::document(&Answer { survived: outcome.is_survived(), outcome })
}
