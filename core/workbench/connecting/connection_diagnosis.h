#pragma once

#include "core/base/cancel_token.h"
#include "core/net/cluster/cluster_settings.h"
#include "core/workbench/connecting/failure_cause.h"

namespace brokerscope {

struct DiagnosisStep {
    ConnectionStep step = ConnectionStep::Config;
    bool ok = true;
    double milliseconds = 0;
    StepDetails details;
};

struct ConnectionDiagnosis {
    std::vector<DiagnosisStep> steps;         // those that apply, in their order, up to the one that failed
    std::optional<FailureCause> cause;        // nothing: all is well
    std::vector<FailureCause> warnings = {};  // problems of the cluster, or of other clients with this file
};

// Connects anew, step by step, and then to each advertised broker. Of several bootstrap addresses it reports the first
// that works, else the one that got furthest. Waits: call it in a thread without a running event loop. The result of a
// cancelled call means nothing.
ConnectionDiagnosis diagnoseConnection(const Result<ClusterSettings>& settings, const CancelToken& cancel = {});

std::string_view stepName(ConnectionStep step);  // "apiVersions"
// The lines of one detail; empty: the diagnosis lacks it.
std::vector<std::string> stepDetail(const ConnectionDiagnosis& diagnosis, ConnectionStep step, std::string_view name);
// A value as lines for people.
std::vector<std::string> stepValueLines(const StepValue& value);

}  // namespace brokerscope
