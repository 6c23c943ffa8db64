//! Reads rendered objects as `k8s-openapi` types, with rmq's feature `k8s-openapi`.

use k8s_openapi::api::apps::v1::StatefulSet;
use rmq::{Input, RequestedRelease, Sources, pipeline};

#[test]
fn rendered_objects_convert_to_their_type() -> serde_json::Result<()> {
    let mut sources = Sources::new();
    let values = Input::File(sources.add("values.yaml", "broker: {replicas: 5}"));
    let manifests =
        pipeline::render(&sources, &[values], &RequestedRelease::default(), &["broker".into()]).value.unwrap();

    let mut stateful_sets = Vec::new();
    for object in &manifests.objects {
        stateful_sets.extend(object.to_typed::<StatefulSet>()?);
    }

    assert_eq!(stateful_sets.len(), 1);
    assert_eq!(stateful_sets[0].metadata.name.as_deref(), Some("rocketmq-broker"));
    assert_eq!(serde_json::to_value(&stateful_sets[0].spec)?["replicas"], 5);
    Ok(())
}
