#include "ui/pages/compose/collections/exchange_files.h"

#include "core/exchange/brokers/named_topic_ids.h"
#include "core/exchange/exchange_annotation.h"
#include "core/exchange/recording/recording_masking.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/exchange/topic_names.h"
#include "core/records/batch_iterator.h"
#include "core/records/masked_batch.h"
#include "core/requests/collections/request_writing.h"
#include "core/requests/files/record_times.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/embedded_values.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/request_draft.h"

#include <QCoreApplication>

#include <fmt/format.h>
#include <map>

namespace brokerscope {
namespace {

enum class SkipReason : std::uint8_t { Gone, NoRequest, Login, Secrets, Incomplete, NoRecords, TooLarge, TooMany };

struct SkipTexts {
    Q_DECLARE_TR_FUNCTIONS(ExchangeFiles)
};

QString skipText(SkipReason reason) {
    switch (reason) {
        case SkipReason::Gone:
            return SkipTexts::tr("no longer in the history");
        case SkipReason::NoRequest:
            return SkipTexts::tr("without a request");
        case SkipReason::Login:
            return SkipTexts::tr("of a SASL login");
        case SkipReason::Secrets:
            return SkipTexts::tr("that may contain secrets");
        case SkipReason::Incomplete:
            return SkipTexts::tr("captured only in part");
        case SkipReason::NoRecords:
            return SkipTexts::tr("whose record contents were not stored");
        case SkipReason::TooLarge:
            return SkipTexts::tr("above the file size limit of %1").arg(bytesCountText(CollectionLimits().fileBytes));
        case SkipReason::TooMany:
            break;
    }
    return SkipTexts::tr("beyond a collection's limit of %1 files")
        .arg(grouped(static_cast<std::int64_t>(CollectionLimits().files)));
}

bool hasMaskedRecords(const NodeRef& node) {
    if (node.kind() == NodeKind::Records) {
        BatchEntry first;
        return BatchIterator(node.content()).next(first) && maskedBatchNote(first.bytes, 0).has_value();
    }
    for (std::size_t at = 0; at < node.childCount(); ++at) {
        if (hasMaskedRecords(node.child(at))) {
            return true;
        }
    }
    return false;
}

std::optional<SkipReason> reasonToSkip(const Exchange& exchange, const ReadingContext& context) {
    if (exchange.requestBytes() == 0) {
        return SkipReason::NoRequest;
    }
    if (const ApiInfo* api = context.registry().api(exchange.apiKey.value_or(-1));
        exchange.saslMechanism || (api != nullptr && api->name.starts_with("Sasl"))) {
        return SkipReason::Login;
    }
    if (exchange.requestBytes() > CollectionLimits().fileBytes) {
        return SkipReason::TooLarge;
    }
    if (withoutSecrets(context.registry(), exchange, {}, context.limits()).isRequestMasked) {
        return SkipReason::Secrets;
    }
    if (std::ranges::count(exchange.notes, MessageId::RequestIncomplete, &Diagnostic::id) > 0) {
        return SkipReason::Incomplete;
    }
    if (exchange.apiKey == api_key::kProduce &&
        (isRebuilt(exchange) ||
         hasMaskedRecords(NodeRef::root(requestTree(context.registry(), exchange, {}, context.limits()))))) {
        return SkipReason::NoRecords;
    }
    return std::nullopt;
}

// As the user would have entered it, so that it works on another day and on another cluster.
void makeRepeatable(ValueDraft& body, const Exchange& exchange) {
    if (const auto& names = exchange.topicNames) {
        addTopicNames(body.root, [&names](const Uuid& id) { return names->name(id).value_or(""); });
        dropNamedTopicIds(body.root);
    }
    std::string path;
    visitDraftStructs(body.root, nullptr, path, [&](DraftStruct& structure, const FieldSpec* /*owner*/, const auto&) {
        for (const FieldSpec& field : structure.spec->fields) {
            auto* bytes = std::get_if<ByteBuffer>(&structure.fields[field.index]);
            if (bytes != nullptr && field.type == FieldType::Records) {
                *bytes = withoutSendTimes(*bytes, exchange.times.wallMs);
            }
        }
        return true;
    });
}

// As in a tab, only a request at another version than the newest is about its version. So is one of another client.
bool hasDefaultVersion(const Exchange& exchange, const SchemaRegistry& registry, const ExchangeSelection& selection) {
    const bool isOfSeries = exchange.annotation != nullptr && exchange.annotation->series != 0;
    return selection.isOfOwnCluster && exchange.client == nullptr && !isOfSeries &&
           exchange.apiVersion == startingVersion(registry, selection.versions.get(), exchange.apiKey.value_or(-1));
}

std::string requestFileText(const Exchange& exchange, const ReadingContext& context,
                            const ExchangeSelection& selection) {
    const SchemaRegistry& registry = context.registry();
    ComposedRequest request;
    if (const auto& annotation = exchange.annotation) {
        request.delivery = annotation->delivery;
        request.target = selection.isOfOwnCluster && !annotation->target.empty() ? annotation->target : "auto";
    }
    const auto tree = requestTree(registry, exchange, {}, context.limits());
    const bool hasFaultyBatch = exchange.apiKey == api_key::kProduce && exchange.requestDiagnostics > 0;
    if (auto drafts = draftsOfFrame(registry, tree); drafts && !tree->hasErrors() && !hasFaultyBatch) {
        makeRepeatable(drafts->body, exchange);
        ComposedRequest fields = request.clone();
        fields.apiKey = drafts->body.spec->apiKey.value_or(-1);
        fields.version = tree->layouts.back()->version;
        fields.header = std::move(drafts->header);
        fields.body = std::move(drafts->body);
        NewRequestFile written = newRequestFile(fields, registry);
        if (hasDefaultVersion(exchange, registry, selection)) {
            written.file.setHeaders("version", {});
        }
        // A peer's text must not be read as a variable.
        if (written.lost.empty() && written.file.text().find("{{") == std::string::npos) {
            return written.file.text();
        }
    }
    request.raw = *exchange.request;
    return newRequestFile(request, registry).file.text();
}

std::optional<SkipReason> addRequestFile(CollectionTemplate& folder, const Exchange& exchange,
                                         const ReadingContext& context, const ExchangeSelection& selection) {
    if (const auto reason = reasonToSkip(exchange, context)) {
        return reason;
    }
    // No request needs a value from another, and the traffic may have had errors itself.
    std::string text = "on-failure: continue\n" + requestFileText(exchange, context, selection);
    if (text.size() > CollectionLimits().fileBytes) {
        return SkipReason::TooLarge;
    }
    const ApiInfo* api = context.registry().api(exchange.apiKey.value_or(-1));
    folder.files.emplace_back(
        fmt::format("{}-{}{}", folder.files.size() + 1, api != nullptr ? api->name : "bytes", kRequestSuffix),
        std::move(text));
    return std::nullopt;
}

}  // namespace

RequestFolder requestFilesOf(const ExchangeSelection& selection, const ReadingContext& context, std::size_t maxFiles,
                             const std::function<bool(std::size_t done)>& continues) {
    RequestFolder folder;
    std::map<SkipReason, std::size_t> skipped;
    for (std::size_t done = 0; done < selection.count && continues(done); ++done) {
        if (folder.content.files.size() >= maxFiles) {
            skipped[SkipReason::TooMany] = selection.count - done;
            break;
        }
        const auto exchange = selection.load(done);
        if (exchange == nullptr) {
            ++skipped[SkipReason::Gone];
        } else if (const auto reason = addRequestFile(folder.content, *exchange, context, selection)) {
            ++skipped[*reason];
        }
    }
    for (const auto& [reason, count] : skipped) {
        folder.skipped.append(grouped(static_cast<std::int64_t>(count)) + u' ' + skipText(reason));
    }
    return folder;
}

}  // namespace brokerscope
