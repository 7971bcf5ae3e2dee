// Sends a request with a JSON body and prints the response as JSON.
#include "core/text/decode_answer.h"
#include "core/value/json_writer.h"
#include "core/workbench/client_settings.h"
#include "core/workbench/workbench.h"

#include <QCoreApplication>

#include <iostream>

using namespace brokerscope;

static int fail(const std::string& message) {
    std::cerr << message << '\n';
    return 1;
}

int main(int argc, char** argv) {
    const QCoreApplication application(argc, argv);
    const ApiInfo* api = argc == 4 ? SchemaRegistry::embedded().apiByName(argv[2]) : nullptr;
    if (api == nullptr) {
        return fail("Usage: send_request HOST:PORT API JSON");
    }
    const auto bootstrap = parseBootstrapServers(argv[1]);
    if (!bootstrap) {
        return fail(bootstrap.error().text());
    }
    ClusterSettings settings;
    settings.bootstrap = *bootstrap;
    settings.readOnly = true;  // refuses requests that change the cluster
    Workbench workbench;
    if (const auto cluster = workbench.connectToCluster(settings).result(); !cluster) {
        return fail(cluster.error().text());
    }

    SendRequest request;
    request.apiKey = api->key;
    request.body = JsonBody{argv[3]};
    const Result<SendResult> sent = workbench.send(std::move(request)).result();
    if (!sent) {
        return fail(sent.error().text());
    }
    if (const auto problem = failureOf(*sent->exchange)) {
        return fail(problem->text());
    }
    std::cout << toJson(bodyNode(NodeRef::root(sent->response)), {.indent = 2}) << '\n';
}
