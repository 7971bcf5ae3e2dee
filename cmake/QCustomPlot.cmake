# The target QCustomPlotQt6::QCustomPlotQt6: from a source folder or a download if one is asked for, else as the system packaged it.
set(BROKERSCOPE_QCUSTOMPLOT_SOURCE "" CACHE PATH "A folder with qcustomplot.cpp and qcustomplot.h, for systems without the library")
option(BROKERSCOPE_FETCH_QCUSTOMPLOT "Download the source of QCustomPlot" OFF)

set(qcustomplot_SOURCE_DIR ${BROKERSCOPE_QCUSTOMPLOT_SOURCE})
if(BROKERSCOPE_FETCH_QCUSTOMPLOT AND NOT qcustomplot_SOURCE_DIR)
  include(FetchContent)
  FetchContent_Declare(
    qcustomplot
    URL https://www.qcustomplot.com/release/2.1.1/QCustomPlot-source.tar.gz
    URL_HASH SHA256=5e2d22dec779db8f01f357cbdb25e54fbcf971adaee75eae8d7ad2444487182f)
  FetchContent_MakeAvailable(qcustomplot)
endif()
if(qcustomplot_SOURCE_DIR)
  add_library(qcustomplot STATIC ${qcustomplot_SOURCE_DIR}/qcustomplot.cpp ${qcustomplot_SOURCE_DIR}/qcustomplot.h)
  add_library(QCustomPlotQt6::QCustomPlotQt6 ALIAS qcustomplot)
  set_target_properties(qcustomplot PROPERTIES AUTOMOC ON CXX_STANDARD 17)
  target_include_directories(qcustomplot SYSTEM PUBLIC ${qcustomplot_SOURCE_DIR})
  target_compile_options(qcustomplot PRIVATE $<IF:$<CXX_COMPILER_ID:MSVC>,/w,-w>)
  target_link_libraries(qcustomplot PUBLIC Qt6::Widgets Qt6::PrintSupport PRIVATE brokerscope_unoptimized)
  return()
endif()

# Debian has a CMake package; others have a header and a library alone.
find_package(QCustomPlotQt6 QUIET CONFIG)
if(TARGET QCustomPlotQt6::QCustomPlotQt6)
  return()
endif()
find_path(QCUSTOMPLOT_INCLUDE_DIR qcustomplot.h PATH_SUFFIXES qcustomplot-qt6 qcustomplot)
find_library(QCUSTOMPLOT_LIBRARY NAMES QCustomPlotQt6 qcustomplot-qt6 qcustomplot qcustomplot2)
if(NOT QCUSTOMPLOT_INCLUDE_DIR OR NOT QCUSTOMPLOT_LIBRARY)
  message(FATAL_ERROR "QCustomPlot for Qt 6 is missing. Install it (Debian: libqcustomplot-dev), name its source folder with "
                      "-DBROKERSCOPE_QCUSTOMPLOT_SOURCE=DIR, or download it with -DBROKERSCOPE_FETCH_QCUSTOMPLOT=ON.")
endif()
add_library(QCustomPlotQt6::QCustomPlotQt6 UNKNOWN IMPORTED)
set_target_properties(QCustomPlotQt6::QCustomPlotQt6 PROPERTIES IMPORTED_LOCATION "${QCUSTOMPLOT_LIBRARY}"
                                                                INTERFACE_INCLUDE_DIRECTORIES "${QCUSTOMPLOT_INCLUDE_DIR}")
target_link_libraries(QCustomPlotQt6::QCustomPlotQt6 INTERFACE Qt6::Widgets Qt6::PrintSupport)
