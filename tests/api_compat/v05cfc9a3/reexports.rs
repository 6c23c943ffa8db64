//! Released re-exports: the other files name each item by one path only.

released! {
    cluster { recognise }
    cluster::image_reference { Reference }
    cluster::recognise {
        Budget Call Config ConfigMap ConfigText Container Counted Environment Evidence Expression FileId Finder Found
        Image Ingress LOSS Labels LargeGroup Line Listener Listens MOST_PODS Membership Nodes Operated POD_NAME Part
        Place Program Scripts Selector Service ServicePort Sign Spread Start TargetPort Unsure Variable Variables
        Workload calls_for_stop evidence hook includes is_shell java_size refers_to required shell texts unquoted
        volume
    }
    cluster::recognise::evidence { Evidence Sign Verdict Weight weigh }
    cluster::recognise::shell { Command End Script read }
    cluster::recognise::volume {
        ConfigMapSource Mount Mounted POD Volume VolumeSource absolute entered file_at is_plain mount_of mounts
    }
    diagnostic::code { Code }
    diagnostic::sentence { Gap PutSentence PutText Sentence }
    foreign { Image Listener }
    foreign::evidence { Evidence Sign }
    marked { Found }
    output::manifest { MARK }
    passes::config { Config }
    rocketmq::version { Version }
    settings { Fragment }
}
