#include "ui/parts/exchanges/exchange_documents.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/exchange_info.h"
#include "core/exchange/topic_names.h"

namespace brokerscope {

namespace {

std::vector<NodeRef> errorFields(const std::shared_ptr<const ValueTree>& response, const ErrorSummary& errors) {
    std::vector<NodeRef> fields;
    const NodeRef body = bodyOf(response);
    for (const ErrorFinding& finding : errors.findings) {
        if (const auto field = body.isValid() ? body.find(finding.path) : std::nullopt) {
            fields.push_back(*field);
        }
    }
    return fields;
}

}  // namespace

ExchangeDocuments documentsOf(const ReadingContext& reading, const Exchange& exchange, const ExchangeTrees& trees) {
    DocumentContext context = reading.document();
    if (exchange.topicNames != nullptr) {
        context.topicName = [names = exchange.topicNames](const Uuid& id) { return names->name(id); };
    }
    ExchangeDocuments documents;
    if (trees.request != nullptr) {
        context.nested.group = trees.requestGroup;
        documents.request = std::make_shared<OpenDocument>(trees.request, context);
    }
    if (trees.response != nullptr) {
        context.nested.group = trees.responseGroup;
        context.nested.request = trees.request != nullptr ? bodyOf(trees.request) : NodeRef();
        documents.response = std::make_shared<OpenDocument>(trees.response, std::move(context));
        documents.response->setErrors(
            errorFields(trees.response, hasRealErrors(exchange) ? exchange.errors : ErrorSummary()));
    }
    return documents;
}

}  // namespace brokerscope
