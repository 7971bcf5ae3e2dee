#include "core/workbench/produce/producer_requests.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/config_resources.h"
#include "core/workbench/await_result.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/transient_failure.h"

#include <QDeadlineTimer>
#include <QThread>

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int16_t kInitProducerIdApiKey = 22;
constexpr unsigned long kProducerIdBackoffMs = 50;

DraftStruct& firstElement(DraftStruct& parent, std::string_view array) {
    auto& elements = std::get<std::unique_ptr<DraftArray>>(parent.fields[parent.spec->find(array)->index])->elements;
    return *std::get<std::unique_ptr<DraftStruct>>(elements.front());
}

std::optional<Error> sendFailure(const Result<SendResult>& sent) {
    if (!sent) {
        return sent.error();
    }
    const auto failed = failureOf(*sent->exchange, sent->response.get());
    return failed ? std::optional(failed->error) : std::nullopt;
}

}  // namespace

ProducerIdentity requestProducerId(Workbench& workbench, const ProduceOptions& options) {
    if (options.acks != -1) {
        return {.obstacle = fmt::format("acks={}", options.acks)};
    }
    if (options.versions != nullptr && options.versions->api(kInitProducerIdApiKey) == nullptr) {
        return {.obstacle = "the broker does not support InitProducerId"};
    }
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    for (const QDeadlineTimer deadline(workbench.settings().timeout / 2);;) {
        SendRequest request;
        request.apiKey = kInitProducerIdApiKey;
        request.body = JsonBody{R"({"transactionalId":null,"transactionTimeoutMs":60000})"};
        const auto sent = awaitResult(workbench.send(std::move(request)), options.cancel);
        if (const auto failed = sendFailure(sent)) {
            if (!isTransientFailure(*failed) || deadline.hasExpired()) {
                return {.obstacle = "InitProducerId failed: " + failed->text()};
            }
            QThread::msleep(kProducerBackoff.count());
            std::ignore = awaitResult(workbench.refresh(), options.cancel);
            continue;
        }
        const NodeRef body = bodyOf(sent->response);
        const auto code = static_cast<int>(integerField(body, "errorCode", 0));
        if (const std::int64_t id = integerField(body, "producerId", -1); code == 0 && id >= 0) {
            return {{id, static_cast<std::int16_t>(integerField(body, "producerEpoch", 0)), 0}};
        }
        const ErrorCodeInfo* error = registry.errorCode(code);
        if (error == nullptr || !error->retriable || deadline.hasExpired() || options.cancel.isCancelled()) {
            return {.obstacle = "InitProducerId returned " + (code == 0 ? "no id" : registry.errorName(code))};
        }
        QThread::msleep(kProducerIdBackoffMs);
    }
}

std::optional<std::size_t> requestMaxMessageBytes(Workbench& workbench, const ProduceOptions& options,
                                                  const std::string& topic) {
    const ClusterClient client(workbench, {options.cancel, kBriefRetryPeriod});
    const auto value = client.setting({topic, config_resource::kTopic}, "max.message.bytes").waitForOne();
    const std::size_t bytes = QByteArray::fromStdString(value.value_or("")).toUInt();
    return bytes > 0 ? std::optional(bytes) : std::nullopt;
}

std::optional<std::chrono::milliseconds> requestProducerExpiration(Workbench& workbench, const ProduceOptions& options,
                                                                   std::int32_t broker) {
    const ClusterClient client(workbench, {.cancel = options.cancel,
                                           .retryPeriod = kBriefRetryPeriod,
                                           .timeout = kBriefRetryPeriod,
                                           .hasOwnConnection = true});
    const auto value =
        client.setting({std::to_string(broker), config_resource::kBroker}, "producer.id.expiration.ms").waitForOne();
    const std::chrono::milliseconds expiration(QByteArray::fromStdString(value.value_or("")).toLongLong());
    return expiration.count() > 0 ? std::optional(expiration) : std::nullopt;
}

QFuture<Result<SendResult>> sendProduce(Workbench& workbench, const ProduceOptions& options, const std::string& topic,
                                        std::int32_t broker, std::vector<PartitionBatch> batches, int requestsAhead) {
    std::string body =
        fmt::format(R"({{"acks":{},"timeoutMs":{},"topicData":[{{"name":{}}}]}})", options.acks,
                    std::min<std::int64_t>(workbench.settings().timeout.count(), INT32_MAX), jsonTextOrNull(topic));
    auto addBatches = [batches = std::move(batches)](DraftStruct& root) {
        DraftStruct& topicData = firstElement(root, "topicData");
        std::vector<DraftStruct> partitions;
        for (const PartitionBatch& batch : batches) {
            DraftStruct& partition = partitions.emplace_back(newElement(topicData, "PartitionData"));
            setField(partition, "Index", std::int64_t{batch.partition});
            setField(partition, "Records", batch.bytes);
        }
        setField(topicData, "PartitionData", arrayOf(std::move(partitions)));
    };
    SendRequest request;
    request.apiKey = api_key::kProduce;
    request.target.kind = TargetKind::Broker;
    request.target.brokerId = broker;
    request.timeout = std::chrono::milliseconds(
        std::min<std::int64_t>(workbench.settings().timeout.count() * (requestsAhead + 1), INT32_MAX));
    request.body = JsonBody{std::move(body), std::move(addBatches)};
    request.usesCachedTopicIds = true;
    return workbench.send(std::move(request));
}

std::vector<ProducedBatch> produceResults(const Result<SendResult>& sent, const std::vector<std::int32_t>& partitions) {
    const std::optional<Error> requestFailure = sendFailure(sent);
    const bool hasResponse = !requestFailure && !sent->exchange->noResponseByDesign;
    std::map<std::int64_t, NodeRef> responses;
    for (const NodeRef& topic :
         hasResponse ? elementsField(bodyOf(sent->response), "responses") : std::vector<NodeRef>()) {
        for (const NodeRef& response : elementsField(topic, "partitionResponses")) {
            responses.emplace(integerField(response, "index", -1), response);
        }
    }
    std::vector<ProducedBatch> results;
    for (const std::int32_t partition : partitions) {
        ProducedBatch& result = results.emplace_back(ProducedBatch{.partition = partition, .failure = requestFailure});
        if (const auto response = responses.find(partition); response != responses.end()) {
            result.errorCode = static_cast<std::int16_t>(integerField(response->second, "errorCode", 0));
            result.errorMessage = textField(response->second, "errorMessage").value_or("");
            result.baseOffset = integerField(response->second, "baseOffset", -1);
        } else if (hasResponse) {
            result.failure = {MessageId::PartitionNotListed, {"Produce"}, std::nullopt, {}};
        }
    }
    return results;
}

}  // namespace brokerscope
