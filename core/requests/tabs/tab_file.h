#pragma once

#include "core/requests/tabs/draft_file.h"

#include <chrono>
#include <memory>

namespace brokerscope {

// The tabs of Compose between two runs. JSON lines: a header, then one line for each tab.
//   {"format":1,"current":0}
//   {"subject":"","target":"auto","pieces":"","skipApiVersions":false,"timeoutMs":0,"example":false,"preview":false,…}
// The remaining keys of a tab are those of a draft (draft_file.h).

// A tab may also have "expect":["response.errorCode == NONE"], "inputs":[{"path":…,"text":…,"reason":…,"format":0}] and
// "omitted":true; "file":{"path":…,"checksum":…,"edited":false} if it belongs to a request file; and "step":1 with
// "hidden":true or false if it is one of several steps that share a tab. Those follow each other, numbered from 1.
// The tab of a response has "original":{"version":12,"example":false,"base64":"AAAA…"}.
// "lastResponse":{"sentMs":…,"exchange":…,"broker":…} refers to an exchange of the history.
// "alsoSendTo" is the id of the profile that gets the request too. "versionChosen" is false if its version follows the
// two clusters, and true if the user has set it.

// The reason of the input that stands for a secret. It is stored, and only entering a value removes that input.
inline constexpr std::string_view kOmittedSecretReason = "Secrets are not stored. Enter it again.";

// Text that was entered and is no value of its field.
struct StoredInput {
    std::string path;  // empty: the whole body, as JSON
    std::string text;
    std::string reason;
    int format = 0;
};

// The request file that a tab was opened from.
struct StoredLink {
    std::string path;
    std::uint32_t checksum = 0;  // CRC-32C of the file's text at that time
    bool isEdited = false;
};

// The response that a tab began with.
struct OriginalResponse {
    std::shared_ptr<const ByteBuffer> frame;  // with its secrets masked
    int version = -1;
    bool isExample =
        false;  // no broker sent it, so the names that are entered select responses instead of changing them
};

// An exchange that a tab has sent. The three values identify it in the history.
struct StoredExchange {
    std::int64_t sentMs = 0;  // since 1970
    std::uint64_t id = 0;     // in the run that sent it
    std::string broker;       // host:port

    bool operator==(const StoredExchange&) const = default;
};

struct StoredTab {
    std::shared_ptr<const ComposedRequest> request;  // with header and body
    std::string subject;                             // for its title
    std::chrono::milliseconds timeout{0};            // 0: the default
    bool isExample = false;                          // the body is an unedited example
    bool isPreview = false;                          // the next request may replace it
    std::vector<std::string> assertions = {};
    std::vector<StoredInput> inputs = {};
    bool hasOmissions = false;  // a secret, or input that may hold one, was left out
    std::optional<StoredLink> link = {};
    int step = 0;                                   // 0: it is not one of several
    bool isHiddenStep = false;                      // its tab shows another one
    std::optional<OriginalResponse> original = {};  // set: `request` has a response
    std::optional<StoredExchange> lastResponse = {};
    std::string alsoSendTo = {};               // the id of a profile; empty: none
    std::optional<bool> isVersionChosen = {};  // by the user; nothing: not known
};

struct StoredTabs {
    std::vector<StoredTab> tabs;
    std::size_t current = 0;  // may be out of range
    bool hasUnreadableLines = false;
    std::vector<std::string> problems;  // "FILE:2: why"
};

// One window's view of that file. For one thread at a time; the caller locks the file. The registry must outlive it.
class TabFile {
public:
    TabFile(std::string path, const SchemaRegistry& registry) : m_path(std::move(path)), m_registry(registry) {}

    // If the file does not exist, each draft in `draftsPath` becomes a tab. That file is never changed.
    StoredTabs load(const std::string& draftsPath);
    // Writes what changed since the last load or save, so that other windows' tabs and unreadable lines stay. Secrets
    // are left out, and their fields become inputs without text. Errors: FileUnwritable; Other if the file has a newer
    // format.
    Result<void> save(const StoredTabs& tabs);
    // The last save failed, and the file lacks a tab of it that is more than a preview.
    bool lacksTabs() const { return m_lacksTabs; }
    // The next save removes the lines that the last load could not read.
    void discardUnreadable();

private:
    struct KnownLine {
        std::string inFile;
        std::string asWritten;  // by this program, whose definitions may differ from those of the line's writer
    };

    std::string m_path;
    const SchemaRegistry& m_registry;
    std::vector<KnownLine> m_known;
    std::vector<std::string> m_unreadable;
    bool m_lacksTabs = false;
};

}  // namespace brokerscope
