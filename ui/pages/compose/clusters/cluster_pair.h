#pragma once

#include "core/workbench/preview/write_gate.h"
#include "ui/style/cluster_label.h"

namespace brokerscope {

// A cluster as it was found just before sending. A value; its workbench lives as long as the window.
struct ReachedCluster {
    ClusterLabel label;
    PreviewSource source = {};
    QString failure = {};      // why nothing can be sent to it; `source` is then empty
    QString environment = {};  // of its profile
};

// The cluster of the window, and the one of "Also send to", whose connection is always read-only. Any thread.
struct ClusterPair {
    ReachedCluster own;
    ReachedCluster second;

    // The newest version that both support; a cluster whose versions are unknown has no say. Nothing: there is none.
    std::optional<std::int16_t> commonVersion(const SchemaRegistry& registry, int apiKey) const;
    // "kafka-4.4 supports v3–13. kafka-3.9 does not support it."
    QString versionsText(const SchemaRegistry& registry, int apiKey) const;

    // Turns a request for the own cluster into one for the second. A broker id or an address as its target becomes
    // Auto, unless `isTargetOfSecond`; the topic ids of a draft become those of the same topics there. Errors: Other,
    // for a request with a secret and for a topic that the second cluster lacks.
    Result<void> adaptToSecond(SendRequest& request, bool isTargetOfSecond = false) const;
};

// A reason, as a sentence that another one can follow.
QString withFullStop(const QString& reason);

}  // namespace brokerscope
