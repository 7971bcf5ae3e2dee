#include "ui/inspector/message_navigator.h"

#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/search/find_bar.h"
#include "ui/models/message/open_document.h"

#include <QAction>
#include <QMenu>
#include <QUndoStack>

namespace brokerscope {
namespace {

// A change that is its own undoing.
class Toggling : public QUndoCommand {
public:
    explicit Toggling(std::function<void()> toggle) : m_toggle(std::move(toggle)) {}

    void undo() override { m_toggle(); }
    void redo() override { m_toggle(); }

private:
    std::function<void()> m_toggle;
};

}  // namespace

MessageNavigator::MessageNavigator(const SchemaRegistry& registry, BytesPane& bytes, SelectionLink& link)
    : QObject(&bytes)
    , m_bytes(bytes)
    , m_link(link)
    , m_find(new FindBar(&bytes))
    , m_bookmarkMenu(new QMenu(tr("Bookmarks"), &bytes))
    , m_changes(new QUndoStack(this)) {
    m_find->setTexts(FieldTexts(registry));
    bytes.addFindBar(*m_find);
    setUpActions();
    connect(&bytes, &BytesPane::bufferShown, this, &MessageNavigator::followBytes);
    connect(m_find, &FindBar::found, this, &MessageNavigator::showHit);
    connect(&link, &SelectionLink::selectionChanged, m_find, &FindBar::setPosition);
}

void MessageNavigator::setUpActions() {
    const auto add = [this](const QString& text, SearchMode mode) {
        m_actions.append(new QAction(text, this));
        connect(m_actions.last(), &QAction::triggered, this, [this, mode] { find(mode); });
    };
    add(tr("Find in message…"), SearchMode::Text);
    add(tr("Go to offset…"), SearchMode::Offset);
    connect(m_bookmarkMenu, &QMenu::aboutToShow, this, &MessageNavigator::listBookmarks);
    m_actions.append(m_bookmarkMenu->menuAction());
    m_bytes.addActions(m_actions);
}

void MessageNavigator::followBytes() {
    m_find->setDocument(m_bytes.document(), m_bytes.buffer());
    if (m_followed != m_bytes.document().get()) {
        if (m_followed != nullptr) {
            disconnect(m_followed, nullptr, this, nullptr);
        }
        m_followed = m_bytes.document().get();
        if (m_followed != nullptr) {
            connect(m_followed, &OpenDocument::opened, this, &MessageNavigator::placeBookmarks);
        }
        m_changes->clear();
        dropBookmarksOfOthers();
    }
    placeBookmarks();
}

void MessageNavigator::find(SearchMode mode) {
    if (m_bytes.document() != nullptr) {
        Q_EMIT bytesWanted();
        m_find->open(mode);
    }
}

void MessageNavigator::showHit(const SearchHit& hit) {
    if (hit.length == 0) {
        m_bytes.selectField(hit.route);
    } else {
        m_bytes.selectBytes(hit.route, hit.place.back(), hit.length);
    }
}

void MessageNavigator::toggleBookmark() {
    const auto offset = m_bytes.place();
    const NodeRef node =
        m_bytes.document() != nullptr && offset ? m_bytes.document()->nodeAt(m_bytes.buffer(), *offset) : NodeRef();
    if (node.isValid()) {
        const Bookmark bookmark{m_bytes.document()->fullPath(node), *offset - node.span().offset,
                                Bookmark::Place{m_bytes.buffer(), *offset}};
        m_changes->push(new Toggling([this, bookmark] {
            m_bookmarks.toggle(bookmark);
            showBookmarks();
        }));
    }
}

void MessageNavigator::stepBookmark(bool backwards) {
    if (const Bookmark* next = m_bookmarks.next({m_bytes.buffer(), m_bytes.place().value_or(0)}, backwards)) {
        goTo(*next);
    }
}

void MessageNavigator::goTo(const Bookmark& bookmark) {
    if (bookmark.place && m_bytes.document() != nullptr) {
        Q_EMIT bytesWanted();
        m_link.select({{bookmark.place->buffer, bookmark.place->offset, 1}, std::nullopt}, this);
        m_bytes.hexView().goTo(bookmark.place->offset);
    }
}

void MessageNavigator::placeBookmarks() {
    m_bookmarks.place([this](const std::string& path) -> std::optional<Bookmark::Place> {
        const NodeRef node = m_bytes.document() != nullptr ? m_bytes.document()->nodeOfPath(path) : NodeRef();
        return node.isValid()
                   ? std::optional(Bookmark::Place{m_bytes.document()->partOf(node)->buffer, node.span().offset})
                   : std::nullopt;
    });
    showBookmarks();
}

// A bookmark belongs to a kind of message, not to whatever has a field of the same path.
void MessageNavigator::dropBookmarksOfOthers() {
    const auto shown = m_followed != nullptr ? m_followed->message() : nullptr;
    if (shown == nullptr || shown->layouts.empty()) {
        return;
    }
    const std::string& name = shown->layouts.back()->spec->name;
    if (name != m_bookmarked) {
        m_bookmarks.clear();
        m_bookmarked = name;
    }
}

void MessageNavigator::showBookmarks() {
    m_bytes.hexView().setBookmarks(m_bookmarks.offsetsIn(m_bytes.buffer()));
}

void MessageNavigator::listBookmarks() {
    m_bookmarkMenu->clear();
    m_bookmarkMenu->addAction(tr("Toggle bookmark"), this, &MessageNavigator::toggleBookmark);
    m_bookmarkMenu->addSeparator();
    for (const Bookmark& bookmark : m_bookmarks.all()) {
        const QString path = QString::fromStdString(bookmark.path);
        QAction* action = m_bookmarkMenu->addAction(
            bookmark.place ? tr("%1 · offset %2").arg(path).arg(bookmark.place->offset) : path, this,
            [this, bookmark] { goTo(bookmark); });
        action->setEnabled(bookmark.place.has_value());
    }
}

}  // namespace brokerscope
