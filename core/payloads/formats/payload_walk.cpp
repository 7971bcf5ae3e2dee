#include "core/payloads/formats/payload_walk.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/utf8.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {

namespace {
constexpr std::uint64_t kMaxStackDepth = 1024;
// Items may have no bytes, so a few bytes could otherwise cost the whole limit "nodes", record after record.
constexpr std::uint64_t kNodesPerByte = 32;
constexpr std::size_t kTextPerNode = 64;
}  // namespace

void PayloadWalk::start(ByteView payload, std::size_t from, const Limits& limits) {
    bytes = payload;
    at = from;
    limit = payload.size();
    nodes.clear();
    text.clear();
    error.reset();
    warning.reset();
    unknownFields = 0;
    m_open.clear();
    m_names.clear();
    m_maxDepth = std::min(limits.depth, kMaxStackDepth / kDepthFactor) * kDepthFactor;
    m_budget = static_cast<std::int64_t>(std::min({limits.nodes, limits.nodes / kNodesPerByte + kNodesPerByte * limit,
                                                   std::uint64_t{UINT32_MAX / (4 * kTextPerNode)}}));
}

bool PayloadWalk::open(std::string_view name, std::size_t from) {
    m_budget -= static_cast<std::int64_t>(1 + name.size() / kTextPerNode);
    if (m_budget < 0) {
        return fail("too many values for its size (raise the limit with --limit nodes=…)", from);
    }
    if (m_open.size() >= m_maxDepth) {
        return fail(fmt::format("nested more than {} levels deep", m_maxDepth), from);
    }
    m_open.push_back(static_cast<std::uint32_t>(nodes.size()));
    PayloadNode& node = nodes.emplace_back();
    node.name = name;
    node.offset = static_cast<std::uint32_t>(from);
    node.tagSize = static_cast<std::uint32_t>(at - from);
    node.jsonAt = static_cast<std::uint32_t>(text.size());
    return true;
}

bool PayloadWalk::close() {
    PayloadNode& node = top();
    node.size = static_cast<std::uint32_t>(at - node.offset);
    node.end = static_cast<std::uint32_t>(nodes.size());
    if (node.kind == PayloadKind::Value) {
        node.jsonSize = static_cast<std::uint32_t>(text.size() - node.jsonAt);
        m_budget -= static_cast<std::int64_t>(node.jsonSize / kTextPerNode);
    }
    m_open.pop_back();
    return true;
}

std::string PayloadWalk::path() const {
    std::string steps;
    for (std::size_t level = 1; level < m_open.size(); ++level) {
        if (nodes[m_open[level - 1]].kind != PayloadKind::Array) {
            steps += fmt::format("{}{}", steps.empty() ? "" : ".",
                                 displayUtf8(asBytes(nodes[m_open[level]].name.substr(0, kTextPerNode))));
            continue;
        }
        std::size_t position = 0;
        for (std::uint32_t i = m_open[level - 1] + 1; i < m_open[level]; i = nodes[i].end) {
            ++position;
        }
        steps += fmt::format("[{}]", position);
    }
    return steps;
}

Diagnostic PayloadWalk::diagnostic(Severity severity, std::string reason, std::size_t where) const {
    return {severity,
            MessageId::PayloadInvalid,
            {std::move(reason)},
            {BufferId::Main, where, where < bytes.size() ? 1U : 0U},
            {}};
}

bool PayloadWalk::fail(std::string reason, std::size_t where) {
    error = diagnostic(Severity::Error, std::move(reason), where);
    return false;
}

void PayloadWalk::warn(std::string reason, std::size_t where) {
    if (!warning) {
        warning = diagnostic(Severity::Warning, std::move(reason), where);
        warning->path = path();
    }
}

void PayloadWalk::rewind(const Mark& mark) {
    at = mark.at;
    limit = mark.limit;
    nodes.resize(mark.nodes);
    m_open.resize(mark.open);
    error.reset();
}

bool PayloadWalk::finish() {
    if (!error && at == bytes.size()) {
        return true;
    }
    if (!error) {
        const std::size_t left = bytes.size() - at;
        fail(counted(left, "byte") + " left after the end of the value", at);
    }
    error->path = path();
    if (m_open.empty() || top().kind != PayloadKind::Value) {
        m_open.push_back(static_cast<std::uint32_t>(nodes.size()));
        nodes.emplace_back().offset = static_cast<std::uint32_t>(error->span.offset);
    }
    top().kind = PayloadKind::Gap;
    top().lengthSize = 0;
    at = bytes.size();
    while (!m_open.empty()) {
        close();
    }
    return false;
}

bool PayloadWalk::readVarint(std::uint64_t& value) {
    const std::size_t from = at;
    value = 0;
    for (unsigned shift = 0; shift < 64; shift += 7) {
        if (at == limit) {
            return fail(at == from ? "needs a varint, 0 bytes left" : "the bytes end inside a varint", from);
        }
        const std::uint8_t byte = bytes[at++];
        value |= std::uint64_t{byte & 0x7fU} << shift;
        if (byte < 0x80) {
            return shift < 63 || byte < 2 || fail("the varint has more than 64 bits", from);
        }
    }
    return fail("the varint is longer than 10 bytes", from);
}

bool PayloadWalk::readZigzag(std::int64_t& value) {
    std::uint64_t raw = 0;
    const bool isRead = readVarint(raw);
    value = fromZigzag(raw);
    return isRead;
}

bool PayloadWalk::readBytes(std::uint64_t size, ByteView& value) {
    if (size > limit - at) {
        return fail(fmt::format("needs {}, {} left", counted(size, "byte"), limit - at), at);
    }
    value = bytes.subspan(at, size);
    at += size;
    return true;
}

bool PayloadWalk::readLittleEndian(std::size_t size, std::uint64_t& value) {
    ByteView read;
    const bool isRead = readBytes(size, read);
    value = 0;
    for (std::size_t i = 0; i < read.size(); ++i) {
        value |= std::uint64_t{read[i]} << (8 * i);
    }
    return isRead;
}

void PayloadWalk::appendText(ByteView value) {
    const std::size_t before = text.size();
    appendJsonString(text, asText(value));
    // Replacement characters make it longer.
    if (const auto invalid = text.size() - before == value.size() + 2 ? std::nullopt : firstInvalidUtf8(value)) {
        warn("invalid UTF-8", static_cast<std::size_t>(value.data() - bytes.data()) + *invalid);
    }
}

void PayloadWalk::appendJson(std::string& out, std::uint32_t node) const {
    const PayloadNode& self = nodes[node];
    if (self.kind == PayloadKind::Value || self.kind == PayloadKind::Gap) {
        out += self.kind == PayloadKind::Value ? json(self) : "null";
        return;
    }
    const bool isObject = self.kind == PayloadKind::Object;
    out += isObject ? '{' : '[';
    for (std::uint32_t i = node + 1; i < self.end && nodes[i].kind != PayloadKind::Gap; i = nodes[i].end) {
        if (i > node + 1) {
            out += ',';
        }
        if (isObject) {
            appendJsonString(out, nodes[i].name);
            out += ':';
        }
        appendJson(out, i);
    }
    out += isObject ? '}' : ']';
}

}  // namespace brokerscope
