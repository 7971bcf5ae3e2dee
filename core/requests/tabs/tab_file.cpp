#include "core/requests/tabs/tab_file.h"

#include "core/base/files/output_file.h"
#include "core/base/strings/base64.h"
#include "core/base/strings/parse_integer.h"
#include "core/requests/tabs/draft_file.h"
#include "core/requests/tabs/tab_secrets.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <utility>

namespace brokerscope {

namespace {

constexpr std::int64_t kTabFileFormat = 1;

std::int64_t tabNumber(const CommentedJson& line, std::string_view name) {
    return leadingInteger<std::int64_t>(line.textOf(line.nearestPart(name))).value_or(0);
}

struct TabLines {
    bool exists = false;
    std::int64_t format = 0;  // 0: the header is missing
    std::size_t current = 0;
    std::vector<std::string> lines;  // with their line feeds
};

TabLines readTabLines(const std::string& path) {
    std::ifstream file(path, std::ios::binary);
    TabLines read;
    read.exists = file.is_open();
    for (std::string line; std::getline(file, line);) {
        read.lines.push_back(line + '\n');
    }
    const auto header = CommentedJson::parse(read.lines.empty() ? std::string() : read.lines.front());
    if (header && tabNumber(*header, "format") > 0) {
        read.format = tabNumber(*header, "format");
        read.current = static_cast<std::size_t>(tabNumber(*header, "current"));
        read.lines.erase(read.lines.begin());
    }
    return read;
}

std::string newerTabFormat(const std::string& path) {
    return path + " was written by a newer release, and is left as it is";
}

std::string lineOfTab(const StoredTab& tab) {
    const auto quoted = [](const std::string& text) {
        std::string json;
        appendJsonString(json, text);
        return json;
    };
    const auto list = [](std::string_view name, const std::vector<std::string>& items) {
        return items.empty() ? std::string() : fmt::format(R"("{}":[{}],)", name, fmt::join(items, ","));
    };
    std::vector<std::string> assertions;
    std::ranges::transform(tab.assertions, std::back_inserter(assertions), quoted);
    std::vector<std::string> inputs;
    for (const StoredInput& input : tab.inputs) {
        inputs.push_back(fmt::format(R"({{"path":{},"text":{},"reason":{},"format":{}}})", quoted(input.path),
                                     quoted(input.text), quoted(input.reason), input.format));
    }
    std::string optional =
        list("expect", assertions) + list("inputs", inputs) + (tab.hasOmissions ? R"("omitted":true,)" : "");
    if (tab.link) {
        optional += fmt::format(R"("file":{{"path":{},"checksum":{},"edited":{}}},)", quoted(tab.link->path),
                                tab.link->checksum, tab.link->isEdited);
    }
    if (tab.original) {
        optional += fmt::format(R"("original":{{"version":{},"example":{},"base64":"{}"}},)", tab.original->version,
                                tab.original->isExample, toBase64(*tab.original->frame));
    }
    if (tab.step > 0) {
        optional += fmt::format(R"("step":{},"hidden":{},)", tab.step, tab.isHiddenStep);
    }
    if (const auto& last = tab.lastResponse) {
        optional += fmt::format(R"("lastResponse":{{"sentMs":{},"exchange":{},"broker":{}}},)", last->sentMs, last->id,
                                quoted(last->broker));
    }
    if (!tab.alsoSendTo.empty()) {
        optional += fmt::format(R"("alsoSendTo":{},)", quoted(tab.alsoSendTo));
    }
    if (tab.isVersionChosen) {
        optional += fmt::format(R"("versionChosen":{},)", *tab.isVersionChosen);
    }
    const ComposedRequest& request = *tab.request;
    return fmt::format(
        R"({{"subject":{},"target":{},"pieces":{},"skipApiVersions":{},"timeoutMs":{},"example":{},"preview":{},{})",
        quoted(tab.subject), quoted(request.target), quoted(request.delivery.pace.toString()),
        request.delivery.skipsApiVersions, tab.timeout.count(), tab.isExample, tab.isPreview,
        optional + lineOfDraft(request).substr(1));
}

std::size_t elementCount(const CommentedJson& line, std::string_view name) {
    const JsonPart& part = line.nearestPart(name);
    return part.kind == JsonPart::Kind::Array ? part.children.size() : 0;
}

Result<StoredTab> tabOfLine(const CommentedJson& line, const SchemaRegistry& registry) {
    const auto text = [&line](std::string_view name) {
        const JsonPart& part = line.nearestPart(name);
        return part.kind == JsonPart::Kind::String ? line.stringOf(part) : std::string();
    };
    const auto flag = [&line](std::string_view name) { return line.textOf(line.nearestPart(name)) == "true"; };
    return draftOfLine(line, registry).transform([&](ComposedRequest request) {
        request.target = text("target");
        request.delivery = {WritePace::parse(text("pieces"), "pieces").value_or(WritePace()), flag("skipApiVersions")};
        StoredTab tab{.request = std::make_shared<const ComposedRequest>(std::move(request)),
                      .subject = text("subject"),
                      .timeout = std::chrono::milliseconds(tabNumber(line, "timeoutMs")),
                      .isExample = flag("example"),
                      .isPreview = flag("preview"),
                      .hasOmissions = flag("omitted"),
                      .step = static_cast<int>(tabNumber(line, "step")),
                      .isHiddenStep = flag("hidden")};
        if (tab.request->body->spec->type == MessageType::Response) {
            tab.original = {
                std::make_shared<const ByteBuffer>(fromBase64(text("original.base64")).value_or(ByteBuffer())),
                static_cast<int>(tabNumber(line, "original.version")), flag("original.example")};
        }
        tab.alsoSendTo = text("alsoSendTo");
        if (const std::string_view chosen = line.textOf(line.nearestPart("versionChosen"));
            chosen == "true" || chosen == "false") {
            tab.isVersionChosen = chosen == "true";
        }
        if (const std::string path = text("file.path"); !path.empty()) {
            tab.link = {path, static_cast<std::uint32_t>(tabNumber(line, "file.checksum")), flag("file.edited")};
        }
        if (const std::int64_t sentMs = tabNumber(line, "lastResponse.sentMs"); sentMs > 0) {
            tab.lastResponse = {sentMs, static_cast<std::uint64_t>(tabNumber(line, "lastResponse.exchange")),
                                text("lastResponse.broker")};
        }
        for (std::size_t i = 0; i < elementCount(line, "expect"); ++i) {
            tab.assertions.push_back(text(fmt::format("expect[{}]", i)));
        }
        for (std::size_t i = 0; i < elementCount(line, "inputs"); ++i) {
            const std::string at = fmt::format("inputs[{}].", i);
            tab.inputs.push_back({text(at + "path"), text(at + "text"), text(at + "reason"),
                                  static_cast<int>(tabNumber(line, at + "format"))});
        }
        return tab;
    });
}

bool removeTabLine(std::vector<std::string>& lines, const std::string& line) {
    const auto found = std::ranges::find(lines, line);
    if (found == lines.end()) {
        return false;
    }
    lines.erase(found);
    return true;
}

}  // namespace

StoredTabs TabFile::load(const std::string& draftsPath) {
    const TabLines stored = readTabLines(m_path);
    StoredTabs loaded;
    m_known.clear();
    m_unreadable.clear();
    if (stored.format > kTabFileFormat) {
        loaded.problems.push_back(newerTabFormat(m_path));
        return loaded;
    }
    if (!stored.exists) {
        LoadedDrafts drafts = loadDrafts(draftsPath, m_registry);
        for (ComposedRequest& draft : drafts.drafts) {
            loaded.current = loaded.tabs.size();
            loaded.tabs.push_back(
                {.request = std::make_shared<const ComposedRequest>(std::move(draft)), .subject = {}});
        }
        loaded.problems = std::move(drafts.problems);
        return loaded;
    }
    loaded.current = stored.current;
    std::size_t number = stored.format > 0 ? 1 : 0;
    for (const std::string& line : stored.lines) {
        ++number;
        auto tab = CommentedJson::parse(line).and_then(
            [this](const CommentedJson& json) { return tabOfLine(json, m_registry); });
        if (tab) {
            m_known.push_back({line, lineOfTab(*tab)});
            loaded.tabs.push_back(std::move(*tab));
        } else {
            loaded.problems.push_back(fmt::format("{}:{}: {}", m_path, number, tab.error().text()));
            loaded.hasUnreadableLines = true;
            m_unreadable.push_back(line);
        }
    }
    return loaded;
}

void TabFile::discardUnreadable() {
    for (std::string& line : std::exchange(m_unreadable, {})) {
        m_known.push_back({std::move(line), {}});
    }
}

Result<void> TabFile::save(const StoredTabs& tabs) {
    TabLines stored = readTabLines(m_path);
    m_lacksTabs = false;
    std::vector<std::string> changedElsewhere;
    for (const KnownLine& line : m_known) {
        if (stored.exists && !removeTabLine(stored.lines, line.inFile)) {
            changedElsewhere.push_back(line.asWritten);
        }
    }
    std::vector<KnownLine> known;
    std::vector<std::string> lines;
    std::size_t current = 0;
    for (std::size_t i = 0; i < tabs.tabs.size(); ++i) {
        const auto storable = tabWithoutSecrets(tabs.tabs[i], m_registry);
        if (!storable) {
            continue;
        }
        const std::string line = lineOfTab(*storable);
        known.push_back({line, line});
        if (!storable->isPreview && std::ranges::count(m_known, line, &KnownLine::asWritten) == 0) {
            m_lacksTabs = true;
        }
        if (removeTabLine(changedElsewhere, line)) {
            continue;
        }
        if (i == tabs.current) {
            current = lines.size();
        }
        removeTabLine(stored.lines, line);  // two windows that have the same tab store it once
        lines.push_back(line);
    }
    if (stored.format > kTabFileFormat) {
        return failure(MessageId::Other, {newerTabFormat(m_path)});
    }
    auto file = OutputFile::toFile(m_path);
    if (!file) {
        return std::unexpected(file.error());
    }
    file->makePrivate();
    const std::string text = fmt::format("{{\"format\":{},\"current\":{}}}\n{}{}", kTabFileFormat, current,
                                         fmt::join(lines, ""), fmt::join(stored.lines, ""));
    return file->write(text).and_then([&file] { return file->finish(); }).transform([&] {
        m_known = std::move(known);
        m_lacksTabs = false;
    });
}

}  // namespace brokerscope
