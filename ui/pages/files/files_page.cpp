#include "ui/pages/files/files_page.h"
#include "core/investigation/pasted_text.h"

#include "core/base/files/unpacked_archive.h"
#include "core/capture/identify/decode_hints.h"
#include "core/capture/packets/tcpdump_text.h"
#include "core/investigation/topic_files/file_listing.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/files/file_filter_model.h"
#include "ui/pages/files/file_list_model.h"
#include "ui/pages/files/file_name_delegate.h"
#include "ui/pages/files/file_view.h"
#include "ui/parts/page_metrics.h"
#include "ui/parts/pasted_bytes.h"
#include "ui/parts/remark_delegate.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/tables/row_keys.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QSplitter>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kListWidth = 450;
constexpr int kViewWidth = 910;
constexpr qsizetype kMostTroubles = 5;  // sentences at once

}  // namespace

FilesPage::FilesPage(const ReadingContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_model(new FileListModel(this))
    , m_filtered(new FileFilterModel(this))
    , m_tree(new QTreeView(this))
    , m_view(new FileView(context, this))
    , m_messages(new MessageBar(this))
    , m_columns(new QSplitter(Qt::Horizontal, this)) {
    m_filtered->setSourceModel(m_model);
    setUpTree();
    m_list = makeList();
    m_columns->addWidget(m_list);
    m_columns->addWidget(m_view);
    m_columns->setChildrenCollapsible(false);
    m_columns->setHandleWidth(Metrics::Spacing);
    m_columns->setStretchFactor(1, 1);
    keepSizes(*m_columns, "files/columns");
    m_columns->setSizes({kListWidth, kViewWidth});
    m_empty = makeEmpty();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Spacing, Metrics::Margin, Metrics::Margin);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(makeBar());
    layout->addWidget(m_messages);
    layout->addWidget(m_columns, 1);
    layout->addWidget(m_empty, 1);
    connect(m_view, &FileView::pathHovered, this, &FilesPage::pathHovered);
    connect(m_view, &FileView::fileRead, m_model, [this](const QString& path, quint64 size, quint64 problems) {
        m_model->setFound(path.toStdString(), size, problems);
        Q_EMIT statusChanged();
    });
    connect(m_view, &FileView::fileChanged, this, &FilesPage::watchChosen);
    updateShown();
}

FilesPage::~FilesPage() {
    cancel();
}

QWidget* FilesPage::makeBar() {
    auto* bar = new QWidget(this);
    auto* layout = new QHBoxLayout(bar);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    auto* paste = new QPushButton(icon(QStringLiteral("bytes")), tr("Paste bytes"), bar);
    paste->setToolTip(tr("Identify the bytes on the clipboard: hex, a dump, a list, an escaped string or base64"));
    connect(paste, &QPushButton::clicked, this, &FilesPage::pasteRequested);
    layout->addWidget(paste);
    layout->addWidget(makeCandidates());
    m_count = new ElidedLabel({}, ElidedLabel::Rank::Muted, bar);
    layout->addWidget(m_count, 1);
    layout->addWidget(makeListing());
    return bar;
}

QWidget* FilesPage::makeCandidates() {
    m_candidatesBar = new QWidget(this);
    m_candidates = new QComboBox(m_candidatesBar);
    m_candidates->setAccessibleName(tr("Read the pasted bytes as"));
    m_candidates->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    connect(m_candidates, &QComboBox::activated, this, &FilesPage::showCandidate);
    auto* layout = new QHBoxLayout(m_candidatesBar);
    layout->setContentsMargins(Metrics::Spacing, 0, 0, 0);
    layout->addWidget(new QLabel(tr("Read as"), m_candidatesBar));
    layout->addWidget(m_candidates);
    return m_candidatesBar;
}

// The files with what narrows them down.
QWidget* FilesPage::makeList() {
    auto* list = new QWidget(this);
    m_filter = new SearchField(tr("Filter: folder, name, type…"), list);
    m_showsEmpty = new QCheckBox(tr("Show empty files"), list);
    m_showsEmpty->setToolTip(tr("Include zero-length files and files that start with only zeros"));
    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_filtered->setFilterText(text);
        if (!text.isEmpty()) {
            m_tree->expandToDepth(1);
        }
        updateShown();
    });
    connect(m_filter, &SearchField::resultsWanted, m_tree, [this] { m_tree->setFocus(Qt::ShortcutFocusReason); });
    connect(m_showsEmpty, &QCheckBox::toggled, this, [this](bool shown) {
        m_filtered->setShowsEmpty(shown);
        updateShown();
    });
    auto* bar = new QHBoxLayout;
    bar->setSpacing(Metrics::Spacing);
    bar->addWidget(m_filter, 1);
    bar->addWidget(m_showsEmpty);
    auto* layout = new QVBoxLayout(list);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addLayout(bar);
    layout->addWidget(m_tree, 1);
    return list;
}

// How many files there will be is known when all are found.
QWidget* FilesPage::makeListing() {
    m_busy = new QWidget(this);
    auto* progress = new QProgressBar(m_busy);
    progress->setRange(0, 0);
    followFontWidth(*progress, PageMetrics::kProgressWidth);
    progress->setAccessibleName(tr("File listing progress"));
    auto* cancel = new QPushButton(icon(QStringLiteral("stop")), tr("Cancel"), m_busy);
    cancel->setToolTip(tr("Stop scanning and keep the files found so far"));
    connect(cancel, &QPushButton::clicked, this, &FilesPage::cancelListing);
    auto* layout = new QHBoxLayout(m_busy);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(progress);
    layout->addWidget(cancel);
    m_busy->hide();
    return m_busy;
}

void FilesPage::showListing() {
    m_busy->setVisible(isListing());
}

QWidget* FilesPage::makeEmpty() {
    auto* empty =
        new EmptyPage(QStringLiteral("files"), tr("No files in this source"),
                      tr("Drop a segment, index, checkpoint, packet capture, log directory or archive here, or paste "
                         "bytes. The file type is detected automatically."),
                      tr("Open files…"), this);
    connect(empty, &EmptyPage::actionWanted, this, &FilesPage::openRequested);
    return empty;
}

void FilesPage::setUpTree() {
    m_tree->setModel(m_filtered);
    m_tree->setAccessibleName(tr("Files"));
    m_tree->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_tree->setUniformRowHeights(true);
    m_tree->setAllColumnsShowFocus(true);
    m_tree->setItemDelegate(new RemarkDelegate(FileListModel::ProblemRole, m_tree, FileListModel::KindColumn));
    m_tree->setItemDelegateForColumn(0, new FileNameDelegate(*m_filtered, m_tree));
    m_tree->header()->setStretchLastSection(false);
    m_tree->header()->setSectionResizeMode(FileListModel::NameColumn, QHeaderView::Stretch);
    followFont(*m_tree, [this] {
        const QFontMetrics metrics = m_tree->fontMetrics();
        m_tree->setColumnWidth(FileListModel::KindColumn,
                               metrics.horizontalAdvance(QLatin1String("log segment")) + Metrics::CellRoom);
        m_tree->setColumnWidth(FileListModel::SizeColumn,
                               metrics.horizontalAdvance(QLatin1String("999.9 MB")) + Metrics::CellRoom);
    });
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &FilesPage::showChosen);
    connect(m_tree, &QTreeView::activated, this, [this] {
        const FileEntry* file = chosen();
        file != nullptr && file->content == FileContent::Capture ? captureActivated(QString::fromStdString(file->path))
                                                                 : showChosen();
    });
    auto* close = new QAction(tr("Close file"), m_tree);
    RowKeys::follow(*close, RowCommand::Remove, *m_tree);
    close->setShortcutContext(Qt::WidgetShortcut);
    connect(close, &QAction::triggered, this, &FilesPage::closeChosen);
    m_tree->addAction(close);
    m_tree->setContextMenuPolicy(Qt::ActionsContextMenu);
}

void FilesPage::setPaths(const QStringList& paths) {
    cancel();
    m_asked.clear();
    m_pasted = nullptr;
    m_tree->setCurrentIndex({});
    while (m_model->rowCount() > 0) {
        m_model->remove(m_model->index(m_model->rowCount() - 1, 0));
    }
    m_view->clear({}, tr("Select a file."));
    open(paths);
    updateShown();
}

void FilesPage::open(const QStringList& paths) {
    m_messages->clear();
    m_troubles.clear();
    m_toShow.clear();
    m_hasPasted = false;
    for (const QString& path : paths) {
        const auto asked = std::make_shared<Asked>(Asked{path, m_listing});
        m_asked.push_back(asked);
        const auto listing = onPool([path = path.toStdString(), cancel = m_listing, context = m_context.frozen()] {
            return listFiles(path, cancel, context.limits());
        });
        whenDone(listing, this, [this, asked](const Result<std::vector<FileEntry>>& files) {
            asked->files = files;
            takeListed();
        });
    }
    showListing();
}

// In the order in which they were asked for, however soon each was listed.
void FilesPage::takeListed() {
    while (!m_asked.empty() && m_asked.front()->files) {
        const std::shared_ptr<Asked> asked = m_asked.front();
        m_asked.pop_front();
        take(asked->path, *asked->files, asked->cancel.isCancelled());
    }
    showListing();
    if (!isListing() && !m_toShow.empty()) {
        // Bytes that were pasted meanwhile stay.
        if (const std::string first = std::exchange(m_toShow, {}); !std::exchange(m_hasPasted, false)) {
            choose(first);
        }
        Q_EMIT listed();
    }
    showTroubles();
}

void FilesPage::take(const QString& path, const Result<std::vector<FileEntry>>& files, bool isCancelled) {
    if (isCancelled) {
        m_troubles.append(tr("Listing %1 was cancelled after %2. Open it again to list all files.")
                              .arg(path, countText(files ? files->size() : 0, tr("file"), tr("files"))));
        if (!files || files->empty()) {
            return;
        }
    }
    if (!files || files->empty()) {
        m_troubles.append(files ? tr("No readable files in the folder %1.").arg(path)
                                : QString::fromStdString(files.error().text()));
        return;
    }
    const auto segment = std::ranges::find_if(
        *files, [](const FileEntry& file) { return file.kind == LogFileKind::Log && file.size > 0; });
    const auto capture = std::ranges::find(*files, FileContent::Capture, &FileEntry::content);
    if (m_toShow.empty()) {
        m_toShow = (segment != files->end() ? *segment : capture != files->end() ? *capture : files->front()).path;
    }
    // Filtering again after each of thousands of rows would take long.
    m_filtered->setDynamicSortFilter(false);
    m_model->add(*files);
    m_filtered->setDynamicSortFilter(true);
    m_filtered->invalidate();
    updateShown();
    // Traffic reports the damage of a capture.
    if (const auto& damage = files->back().remark;
        damage && damage->id == MessageId::ArchiveDamaged && (segment != files->end() || capture == files->end())) {
        m_troubles.append(QString::fromStdString(damage->text()));
    }
}

// A filter that hides it gives way.
void FilesPage::choose(const std::string& path) {
    QModelIndex row = m_filtered->mapFromSource(m_model->indexOf(path));
    if (!row.isValid()) {
        m_filter->clear();
        m_showsEmpty->setChecked(true);
        row = m_filtered->mapFromSource(m_model->indexOf(path));
    }
    m_tree->setCurrentIndex(row);
    m_tree->scrollTo(row);
}

// All at once when the last path was looked at.
void FilesPage::showTroubles() {
    if (isListing() || m_troubles.isEmpty()) {
        return;
    }
    QStringList shown = m_troubles.first(std::min<qsizetype>(m_troubles.size(), kMostTroubles));
    if (shown.size() < m_troubles.size()) {
        shown.append(tr("%1 more could not be opened.").arg(m_troubles.size() - shown.size()));
    }
    m_messages->showMessage(StatusKind::Error, shown.join(u'\n'),
                            tr("Open log files, packet captures or folders containing them."));
    m_troubles.clear();
}

void FilesPage::openText(const QString& hex) {
    m_hasPasted = true;
    const auto classify = [context = m_context.frozen(), hex](const CancelToken& /*cancel*/) {
        return classifyPastedText({context.registry(), {}, context.limits()}, hex.toStdString(), context.payloads());
    };
    m_pasting.start(this, classify, [this](const PastedText& pasted) {
        if (pasted.kind == PastedText::Kind::Bytes) {
            showPasted(pasted.bytes.and_then(withUnknownBytes));
            return;
        }
        const QString name = pasted.kind == PastedText::Kind::Log ? tr("Pasted log") : tr("Pasted capture");
        const auto text = std::make_shared<MemoryByteSource>(ByteBuffer(pasted.text.begin(), pasted.text.end()));
        Q_EMIT filePasted(QString::fromStdString(m_pastedFiles.emplace_back(name.toStdString(), text).path()));
    });
}

void FilesPage::showPasted(const Result<Identification>& pasted) {
    if (!pasted) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(pasted.error().text()),
                                tr("The text has no known Kafka error either. Copy log lines, a stack trace, or a "
                                   "message as hex, a hex dump, a list of numbers, an escaped string or base64."));
        // Bytes that were pasted before are not those that were meant.
        if (std::exchange(m_pasted, nullptr)) {
            m_view->clear({}, tr("Select a file, or paste other bytes."));
        }
        updateShown();
        return;
    }
    m_messages->clear();
    m_tree->setCurrentIndex({});
    showIdentified(tr("Pasted bytes"), *pasted);
    if (const Candidate& best = pasted->candidates.front(); best.payload != nullptr && !best.note.empty()) {
        m_messages->showMessage(StatusKind::Warning, QString::fromStdString(best.note));
    }
}

// A file of no known type may hold a message, as text or as it is.
void FilesPage::identifyFile(const FileEntry& file) {
    m_pasting.start(
        this,
        [context = m_context.frozen(), path = file.path](const CancelToken&) { return readMessageFile(context, path); },
        [this, title = fileName(file)](const std::optional<Result<Identification>>& found) {
            if (found && *found) {
                showIdentified(title, **found);
            } else if (found) {
                m_view->clear(title, QString::fromStdString(found->error().text()));
            }
        });
}

void FilesPage::showIdentified(const QString& title, const Identification& found) {
    m_pasted = std::make_shared<const Identification>(found);
    m_pastedTitle = title;
    m_candidates->clear();
    for (const Candidate& candidate : found.candidates) {
        m_candidates->addItem(QString::fromStdString(found.describe(candidate)));
    }
    updateShown();
    showCandidate(0);
}

void FilesPage::showCandidate(int index) {
    const Candidate& candidate = m_pasted->candidates.at(static_cast<std::size_t>(index));
    QStringList facts{QString::fromStdString(m_pasted->readings.at(candidate.reading).description())};
    if (m_pasted->frames > 1) {
        facts.append(tr("%1 frames").arg(m_pasted->frames));
    }
    for (const std::string& note : m_pasted->notes) {
        facts.append(QString::fromStdString(note));
    }
    DocumentContext context = m_context.document();
    if (auto assumed =
            assumedConsumerContext({m_context.registry(), {}, m_context.limits()}, NodeRef::root(candidate.tree))) {
        context.nested = std::move(*assumed);
        facts.append(QString::fromStdString(std::string(kAssumedConsumerNote)));
    }
    m_view->showDocument(m_pastedTitle, facts.join(QStringLiteral(" · ")),
                         std::make_shared<OpenDocument>(candidate.tree, std::move(context)));
}

void FilesPage::cancelListing() {
    m_listing.cancel();
    m_listing = CancelToken();
}

void FilesPage::cancel() {
    cancelListing();
    m_pasting.cancel();
    m_view->cancel();
}

const FileEntry* FilesPage::chosen() const {
    return m_model->file(m_filtered->mapToSource(m_tree->currentIndex()));
}

void FilesPage::showChosen() {
    const FileEntry* file = chosen();
    if (file == nullptr) {
        return;
    }
    m_pasted = nullptr;
    m_pasting.cancel();
    updateShown();
    if (file->content == FileContent::Capture) {
        m_view->clear(fileName(*file), tr("Double-click this %1 to see it in Traffic.").arg(fileKind(*file)));
        return;
    }
    m_view->showFile(*file);
    if (file->kind == LogFileKind::Unknown && !file->remark) {
        identifyFile(*file);
    }
}

// What a file is may be another thing once it has bytes, or others.
void FilesPage::watchChosen(const QString& path) {
    m_describing.start(
        this,
        [path = path.toStdString(), cancel = m_listing, limits = m_context.limits()](const CancelToken&) {
            return listFiles(path, cancel, limits);
        },
        [this, path](const Result<std::vector<FileEntry>>& files) {
            const FileEntry* now = chosen();
            if (files && files->size() == 1 && now != nullptr && now->path == path.toStdString()) {
                m_model->replace(files->front());
                m_view->showFile(files->front());
            }
        });
}

void FilesPage::closeChosen() {
    m_model->remove(m_filtered->mapToSource(m_tree->currentIndex()));
    if (chosen() == nullptr) {
        m_view->clear({}, tr("Select a file."));
    }
    updateShown();
}

QString FilesPage::shownName() const {
    return chosen() != nullptr ? fileName(*chosen()) : QString();
}

QString FilesPage::status() const {
    const std::uint64_t all = m_model->problems();
    if (m_model->rowCount() == 0) {
        return {};
    }
    const QString files = countText(m_model->fileCount(), tr("file"), tr("files"));
    return tr("%1 open · %2")
        .arg(files,
             all == 0 ? tr("no problems found so far") : countText(all, tr("problem found"), tr("problems found")));
}

void FilesPage::updateShown() {
    const bool isEmpty = m_model->rowCount() == 0 && m_pasted == nullptr;
    m_candidatesBar->setVisible(m_pasted != nullptr);
    m_empty->setVisible(isEmpty);
    m_columns->setVisible(!isEmpty);
    // A list of the one file that is shown has nothing to offer. A capture is opened from its row.
    const FileEntry* shown = chosen();
    const bool isOnlyFile = m_model->fileCount() == 1 && shown != nullptr && shown->content != FileContent::Capture;
    m_list->setVisible(m_model->rowCount() > 0 && !isOnlyFile);
    const QString count = countText(m_model->fileCount(), tr("file"), tr("files"));
    m_count->setText(m_model->rowCount() == 0 ? QString() : count);
    Q_EMIT statusChanged();
}

}  // namespace brokerscope
