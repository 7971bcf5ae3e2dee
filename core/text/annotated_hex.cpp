#include "core/text/annotated_hex.h"

#include "core/base/strings/control_characters.h"
#include "core/base/strings/text_scan.h"
#include "core/payloads/payload_framing.h"
#include "core/records/record_trees.h"
#include "core/text/annotation.h"
#include "core/text/diagnostic_json.h"
#include "core/text/formats/hex_dump.h"
#include "core/text/record_secrets.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kHexLineBytes = 8;
constexpr std::size_t kHexWidth = kHexLineBytes * 3 - 1;
constexpr std::size_t kHexColumn = 8;  // behind the offset
// Of a run of bytes no more lines than this are printed; the last says how many are left out.
constexpr std::size_t kLongestRun = 4096;

// Colours of the 256 that stay readable on dark and on light terminals; red is left to gaps and errors.
constexpr std::array<int, kAnnotationTints> kTints{33, 71, 136, 133, 37, 98, 173, 67};
constexpr std::string_view kGapTint = "\x1b[31m";
constexpr std::string_view kReset = "\x1b[0m";

// Where in a record set the printer is.
struct RecordsScope {
    std::string path;  // of the batch, with a dot
    bool isDecompressed = false;
    bool holdsSecret = false;
};

bool isOfRecordFormat(const NodeRef& node) {
    const auto& layouts = node.tree().layouts;
    return !layouts.empty() && layouts.back()->spec->component == "records";
}

// Whether these are the records of a batch, or the value of a legacy message, which may be a compressed message set.
bool isBatchContent(const NodeRef& node) {
    return node.kind() == NodeKind::Records ||
           (node.kind() == NodeKind::Bytes && node.field() != nullptr && node.field()->spec->jsonName == "value" &&
            node.parent().findField("magic"));
}

class AnnotatedHexPrinter {
public:
    AnnotatedHexPrinter(const AnnotatedHexOptions& options, const AnnotatedRecordOptions* records,
                        const std::function<void(std::string_view)>& take)
        : m_options(options), m_recordOptions(records), m_take(take) {}

    void annotation(const Annotation& annotation) {
        if (annotation.path != m_path || annotation.part == AnnotationPart::Tags) {
            m_path = annotation.path;
            ++m_field;
        }
        const ByteView bytes = ByteView(*annotation.node.tree().bytes).subspan(annotation.offset, annotation.size);
        const bool masked = (m_options.readable.mask && isHidden(annotation)) || isRecordSecret(annotation);
        const ByteView first = bytes.first(std::min(bytes.size(), kHexLineBytes));
        print(annotation, annotation.offset, digits(first, masked), label(annotation), value(annotation));
        const auto [from, shown] = continuedPart(annotation);
        if (from > kHexLineBytes) {
            print(annotation, annotation.offset + kHexLineBytes, "…", {},
                  fmt::format("{} bytes", from - kHexLineBytes));
        }
        for (std::size_t i = from; i < shown; i += kHexLineBytes) {
            const ByteView next = bytes.subspan(i, std::min(kHexLineBytes, shown - i));
            print(annotation, annotation.offset + i, digits(next, masked), {}, {});
        }
        if (shown < bytes.size()) {
            print(annotation, annotation.offset + shown, "…", {}, fmt::format("{} more bytes", bytes.size() - shown));
        }
    }

    void message(const NodeRef& root, const NestedView& nested) {
        // A batch that is decoded by itself has no records field around it.
        m_records.holdsSecret = m_recordOptions != nullptr && root.isValid() && isOfRecordFormat(root) &&
                                mayHoldConnectSecret(*root.tree().bytes);
        tree(root, nested);
        if (root.isValid()) {
            for (const NodeDiagnostic& entry : root.tree().diagnostics) {
                m_take("! " + diagnosticLine(entry.diagnostic));
            }
        }
    }

private:
    // Which bytes of a run follow its first line, counted from its start.
    std::pair<std::size_t, std::size_t> continuedPart(const Annotation& run) const {
        if (!m_options.excerpt || m_records.isDecompressed) {
            return {kHexLineBytes, std::min<std::size_t>(run.size, kLongestRun)};
        }
        const std::uint64_t skipped = std::max(m_options.excerpt->offset, run.offset) - run.offset;
        const std::uint64_t end = std::max(m_options.excerpt->end(), run.offset + kHexLineBytes) - run.offset;
        return {std::max<std::size_t>(skipped - skipped % kHexLineBytes, kHexLineBytes), std::min(run.size, end)};
    }

    bool isLeftOut(const Annotation& run) const {
        return m_options.excerpt && !m_records.isDecompressed &&
               (run.offset >= m_options.excerpt->end() || run.offset + run.size <= m_options.excerpt->offset);
    }

    bool isMarked(std::uint64_t offset, std::uint64_t size) const {
        return m_options.mark && *m_options.mark >= offset && *m_options.mark - offset < size;
    }

    // Every run under `root`, and behind a bytes field what lies in it.
    void tree(const NodeRef& root, const NestedView& nested) {
        annotate(root, [&](const Annotation& found) {
            if (isLeftOut(found)) {
                return;
            }
            if (m_recordOptions != nullptr && found.part == AnnotationPart::Value && printRecords(found)) {
                return;
            }
            annotation(found);
            const bool isField = found.part == AnnotationPart::Value && found.node.kind() == NodeKind::Bytes;
            const auto opened = isField ? nested.open(found.node, m_options.readable.mask) : std::nullopt;
            if (opened) {
                structure(*opened, found.path, nested);
            }
        });
    }

    // False, here and below: there is nothing to open, and nothing was printed.
    bool printRecords(const Annotation& found) {
        const NodeRef& node = found.node;
        if (isOfRecordFormat(node)) {
            // Kafka does not nest compression.
            return !m_records.isDecompressed && isBatchContent(node) && printBatchContent(found);
        }
        if (node.kind() != NodeKind::Records) {
            return false;
        }
        const RecordSecrets* secrets = m_recordOptions->secrets;
        m_records.holdsSecret = secrets != nullptr ? secrets->areIn(node) : mayHoldConnectSecret(node.content());
        tree(NodeRef::root(openRecordSet(node.tree().bytes, contentSpan(node), m_recordOptions->limits)), {});
        m_records = {};
        return true;
    }

    bool printBatchContent(const Annotation& content) {
        NodeRef batch = content.node.parent();
        const std::string path = batch.path();
        if (path.empty()) {  // only an element of a record set can be opened
            const auto set = openRecordSet(batch.tree().bytes, batch.span(), m_recordOptions->limits);
            batch = NodeRef::root(set).find("batches[0]").value_or(batch);
        }
        const OpenedRecords opened = openRecords(batch, m_recordOptions->limits);
        if (opened.tree == nullptr ||
            (opened.isNewBuffer && m_options.excerpt && !isMarked(content.offset, content.size))) {
            return false;
        }
        const RecordsScope outer = m_records;
        if (opened.isNewBuffer) {
            m_records.holdsSecret = outer.holdsSecret || mayHoldConnectSecret(*opened.tree->bytes);
            annotation(content);
            m_records.isDecompressed = true;
        }
        m_records.path = path.empty() ? path : path + '.';
        tree(NodeRef::root(opened.tree), {});
        m_records = outer;
        return true;
    }

    // All content is masked, because a wrong length can move a secret into any key, value or header.
    bool isRecordSecret(const Annotation& annotation) const {
        const bool isContent = annotation.part == AnnotationPart::Gap ||
                               (annotation.part == AnnotationPart::Value && annotation.node.kind() != NodeKind::Scalar);
        return m_options.readable.mask && m_records.holdsSecret && isContent;
    }

    // A record's key or value in quotes; nothing: it is not text.
    std::optional<std::string> recordText(const NodeRef& node) const {
        if (m_recordOptions == nullptr || node.kind() != NodeKind::Bytes || !isOfRecordFormat(node) ||
            !isPlainText(node.content())) {
            return std::nullopt;
        }
        const std::string_view whole = asText(node.content());
        const std::size_t longest = m_options.readable.longest;
        const std::string shown = longest > 0 ? fmt::format("{:.{}}", whole, longest) : std::string(whole);
        std::string text;
        appendJsonString(text, shown);
        return escapedControls(text, LineBreaks::Escaped) + (shown.size() < whole.size() ? "…" : "");
    }

    void structure(const NestedStructure& opened, const std::string& path, const NestedView& nested) {
        const std::string outer = m_outer;
        m_outer += path + " > ";
        for (const Diagnostic& remark : opened.remarks) {
            m_take("! " + diagnosticLine(remark));
        }
        if (opened.tree != nullptr) {
            const ByteView bytes = *opened.tree->bytes;
            for (const StructurePrefix& prefix : opened.prefixes) {
                printRun(prefix.span.offset, spacedHex(bytes.subspan(prefix.span.offset, prefix.span.length)), {}, {},
                         m_outer + prefix.name, "INT16", std::to_string(prefix.value));
            }
            tree(NodeRef::root(opened.tree), nested.within(opened));
            for (const NodeDiagnostic& entry : opened.tree->diagnostics) {
                m_take("! " + diagnosticLine(entry.diagnostic));
            }
        }
        m_outer = outer;
    }

    static std::string digits(ByteView bytes, bool masked) {
        std::string text = spacedHex(bytes);
        if (masked) {
            std::replace_if(
                text.begin(), text.end(), [](char c) { return c != ' '; }, '*');
        }
        return text;
    }

    std::string label(const Annotation& annotation) const {
        std::string text = m_outer + m_records.path + annotation.path;
        if (annotation.part != AnnotationPart::Value) {
            text += text.empty() ? "" : " ";
            text += '(' + std::string(annotationPartName(annotation.part)) + ')';
        }
        return text;
    }

    std::string value(const Annotation& annotation) const {
        if (isRecordSecret(annotation)) {
            return "***";
        }
        if (auto text = annotation.part == AnnotationPart::Value ? recordText(annotation.node) : std::nullopt) {
            return *text;
        }
        if (annotation.part == AnnotationPart::Value &&
            (annotation.node.tree().descriptions == nullptr || annotation.node.kind() == NodeKind::String)) {
            return readableValue(annotation.node, m_options.readable);
        }
        return annotation.part == AnnotationPart::Gap ? "not decoded" : annotation.valueJson();
    }

    void print(const Annotation& annotation, std::uint64_t offset, const std::string& hex, const std::string& label,
               const std::string& value) {
        std::string tint;
        if (m_options.colours) {
            tint = annotation.part == AnnotationPart::Gap
                       ? std::string(kGapTint)
                       : fmt::format("\x1b[38;5;{}m", kTints[m_field % kAnnotationTints]);
        }
        printRun(offset, hex, tint, m_options.colours ? kReset : std::string_view(), label, annotation.type, value);
    }

    void printRun(std::uint64_t offset, const std::string& hex, std::string_view tint, std::string_view reset,
                  const std::string& label, const std::string& type, const std::string& value) {
        // fmt counts "…" as one column.
        m_line = fmt::format("{:>6}{} {}{:<{}}{}", offset, m_outer.empty() && !m_records.isDecompressed ? ' ' : '>',
                             tint, hex, kHexWidth, reset);
        if (!label.empty() || !value.empty()) {
            m_line += fmt::format("  {}{:<40}{} {:<24} {}", tint, label, reset, type, value);
        }
        while (!m_line.empty() && m_line.back() == ' ') {
            m_line.pop_back();
        }
        m_take(m_line);
        if (!m_records.isDecompressed && hex != "…" && isMarked(offset, (hex.size() + 1) / 3)) {
            m_take(std::string(kHexColumn + 3 * (m_options.mark.value_or(offset) - offset), ' ') + "^^");
        }
    }

    const AnnotatedHexOptions& m_options;
    const AnnotatedRecordOptions* m_recordOptions;  // null: records stay closed
    const std::function<void(std::string_view)>& m_take;
    std::string m_path;
    std::string m_outer;  // paths of the bytes fields that it is within, each with " > "
    RecordsScope m_records;
    std::string m_line;
    std::size_t m_field = 0;
};

}  // namespace

void writeAnnotatedHex(const NodeRef& root, const AnnotatedHexOptions& options,
                       const std::function<void(std::string_view)>& take, const NestedView& nested) {
    AnnotatedHexPrinter(options, nullptr, take).message(root, nested);
}

void writeAnnotatedHexWithRecords(const NodeRef& root, const AnnotatedHexOptions& options,
                                  const AnnotatedRecordOptions& records,
                                  const std::function<void(std::string_view)>& take, const NestedView& nested) {
    AnnotatedHexPrinter(options, &records, take).message(root, nested);
}

}  // namespace brokerscope
