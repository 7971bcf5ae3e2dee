#include "core/workbench/topics/detail/producer_requests.h"

#include "core/exchange/request_frame.h"
#include "core/schema/api_keys.h"
#include "core/topology/node_values.h"
#include "core/value/json_text.h"

#include <QDeadlineTimer>

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int16_t kInitProducerIdApiKey = 22;
constexpr unsigned long kProducerBackoffMs = 200;
constexpr unsigned long kProducerIdBackoffMs = 50;

bool mayUseApi(const ProduceOptions& options, std::int16_t apiKey) {
    return options.versions == nullptr || options.versions->api(apiKey) != nullptr;
}

QFuture<Result<SendResult>> sendJsonBody(Workbench& workbench, std::int16_t apiKey, std::string body) {
    SendRequest request;
    request.apiKey = apiKey;
    request.body = JsonBody{std::move(body)};
    return workbench.send(std::move(request));
}

DraftStruct& firstElement(DraftStruct& parent, std::string_view array) {
    auto& elements = std::get<std::unique_ptr<DraftArray>>(parent.fields[parent.spec->find(array)->index])->elements;
    return *std::get<std::unique_ptr<DraftStruct>>(elements.front());
}

std::string topicAsJson(const std::string& topic) {
    std::string json;
    appendJsonString(json, topic);
    return json;
}

std::optional<Error> sendFailure(const Result<SendResult>& sent) {
    if (!sent) {
        return sent.error();
    }
    const auto failed = failureOf(*sent->exchange, sent->response.get());
    return failed ? std::optional(failed->error) : std::nullopt;
}

}  // namespace

bool isTransientFailure(const Error& failure) {
    // HostUnknown: the name of a container does not resolve while it restarts.
    static constexpr std::array kTransient{MessageId::ConnectRefused, MessageId::ConnectionClosed,
                                           MessageId::HostUnknown, MessageId::NoBroker, MessageId::TimedOut};
    return std::ranges::count(kTransient, failure.id) > 0;
}

void backOffAndRefresh(Workbench& workbench) {
    QThread::msleep(kProducerBackoffMs);
    workbench.refresh().waitForFinished();
}

ProducerIdentity requestProducerId(Workbench& workbench, const ProduceOptions& options) {
    if (options.acks != -1) {
        return {.obstacle = fmt::format("acks={}", options.acks)};
    }
    if (!mayUseApi(options, kInitProducerIdApiKey)) {
        return {.obstacle = "the broker does not support InitProducerId"};
    }
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    for (const QDeadlineTimer deadline(workbench.settings().timeout / 2);;) {
        const auto sent =
            sendJsonBody(workbench, kInitProducerIdApiKey, R"({"transactionalId":null,"transactionTimeoutMs":60000})")
                .result();
        if (const auto failed = sendFailure(sent)) {
            if (!isTransientFailure(*failed) || deadline.hasExpired()) {
                return {.obstacle = "InitProducerId failed: " + failed->text()};
            }
            backOffAndRefresh(workbench);
            continue;
        }
        const NodeRef body = bodyOf(sent->response);
        const auto code = static_cast<int>(integerField(body, "errorCode", 0));
        if (const std::int64_t id = integerField(body, "producerId", -1); code == 0 && id >= 0) {
            return {{id, static_cast<std::int16_t>(integerField(body, "producerEpoch", 0)), 0}};
        }
        const ErrorCodeInfo* error = registry.errorCode(code);
        if (error == nullptr || !error->retriable || deadline.hasExpired()) {
            return {.obstacle = "InitProducerId returned " + (code == 0 ? "no id" : registry.errorName(code))};
        }
        QThread::msleep(kProducerIdBackoffMs);
    }
}

std::optional<std::size_t> requestMaxMessageBytes(Workbench& workbench, const ProduceOptions& options,
                                                  const std::string& topic) {
    if (!mayUseApi(options, api_key::kDescribeConfigs)) {
        return std::nullopt;
    }
    const std::string body = fmt::format(
        R"({{"resources":[{{"resourceType":2,"resourceName":{},"configurationKeys":["max.message.bytes"]}}]}})",
        topicAsJson(topic));
    const auto sent = sendJsonBody(workbench, api_key::kDescribeConfigs, body).result();
    if (sendFailure(sent)) {
        return std::nullopt;
    }
    const auto config = bodyOf(sent->response).find("results[0].configs[0]");
    if (!config || textField(*config, "name") != "max.message.bytes") {
        return std::nullopt;
    }
    const std::size_t bytes = QByteArray::fromStdString(textField(*config, "value").value_or("")).toUInt();
    return bytes > 0 ? std::optional(bytes) : std::nullopt;
}

QFuture<Result<SendResult>> sendProduce(Workbench& workbench, const ProduceOptions& options, const std::string& topic,
                                        std::int32_t partition, ByteView batch) {
    std::string body = fmt::format(
        R"({{"acks":{},"timeoutMs":{},"topicData":[{{"name":{},"partitionData":[{{"index":{}}}]}}]}})", options.acks,
        std::min<std::int64_t>(workbench.settings().timeout.count(), INT32_MAX), topicAsJson(topic), partition);
    SendRequest request;
    request.apiKey = api_key::kProduce;
    request.body =
        JsonBody{std::move(body), [records = ByteBuffer(batch.begin(), batch.end())](DraftStruct& root) {
                     setField(firstElement(firstElement(root, "topicData"), "partitionData"), "Records", records);
                 }};
    return workbench.send(std::move(request));
}

ProducedBatch produceResult(const Result<SendResult>& sent, std::int32_t partition) {
    ProducedBatch batch{.partition = partition, .failure = sendFailure(sent)};
    if (batch.failure || sent->exchange->noResponseByDesign) {
        return batch;
    }
    const auto response = bodyOf(sent->response).find("responses[0].partitionResponses[0]");
    if (!response) {
        batch.failure = {MessageId::Other, {"the Produce response does not list the partition"}, std::nullopt, {}};
        return batch;
    }
    batch.errorCode = static_cast<std::int16_t>(integerField(*response, "errorCode", 0));
    batch.errorMessage = textField(*response, "errorMessage").value_or("");
    batch.baseOffset = integerField(*response, "baseOffset", -1);
    return batch;
}

}  // namespace brokerscope
