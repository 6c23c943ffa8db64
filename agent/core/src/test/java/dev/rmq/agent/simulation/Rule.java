package dev.rmq.agent.simulation;

/** The properties that every run must have. */
enum Rule {
    /** No acknowledged message is lost, whether or not RocketMQ alone would lose it. */
    NO_LOSS,

    /**
     * Every broker in the controllers' SyncStateSet has each message that a guarded master has
     * acknowledged, delivered or reported as replicated. Otherwise, one more fault would lose it.
     */
    ELECTABLE_HAVE_ALL,

    /** Agents neither fence, replace nor restart a broker while brokers and network are intact. */
    HEALTHY_MASTER_STAYS,

    /** No early election happens while the master and the elector share a name server. */
    WITNESS_IS_HEARD,

    /** No early election happens after the master has become reachable again. */
    EVIDENCE_IS_FRESH,

    /** After the last repair, all brokers are in sync, sends succeed, and no fence remains. */
    RECOVERS
}
