#pragma once

#include "core/value/node_ref.h"

#include <QTextBrowser>
#include <memory>

namespace brokerscope {

class OpenDocument;
class SchemaRegistry;
struct Palette;
struct StructurePrefix;

// How the selected bytes say what they say: what each part of a field means, or what a free selection could mean,
// and the remarks on them. GUI thread.
class ExplanationPane : public QTextBrowser {
    Q_OBJECT

public:
    explicit ExplanationPane(const SchemaRegistry& registry, QWidget* parent = nullptr);

    // All parts of a field with what follows from its neighbours, or a range that somebody selected by hand.
    void explainField(std::shared_ptr<const OpenDocument> document, const NodeRef& node);
    void explainRange(std::shared_ptr<const OpenDocument> document, ByteSpan span);
    // A number before the structure in the bytes of `owner`. It belongs to the document.
    void explainPrefix(std::shared_ptr<const OpenDocument> document, const NodeRef& owner,
                       const StructurePrefix& prefix);
    void clearExplanation();
    void showAgain();  // secrets are shown or hidden now
    // Two lines that do not wrap: what the field is, and what its bytes say.
    void setCompact(bool isCompact);
    int heightOfLines(int lines) const;

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    // Paragraphs of HTML; the first is the heading.
    QStringList rangeLines(const Palette& palette) const;
    QStringList prefixLines(const Palette& palette) const;
    QStringList fieldLines(const Palette& palette) const;

    const SchemaRegistry& m_registry;
    std::shared_ptr<const OpenDocument> m_document;
    NodeRef m_node;                             // invalid: a range
    const StructurePrefix* m_prefix = nullptr;  // in the bytes of m_node; null: all of them
    ByteSpan m_span;
    bool m_isCompact = false;
};

}  // namespace brokerscope
