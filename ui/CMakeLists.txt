# The window. One precompiled header for all of it.
add_library(brokerscope_ui_pch STATIC ${PROJECT_BINARY_DIR}/pch/anchor.cpp)
target_link_libraries(brokerscope_ui_pch PRIVATE brokerscope_qt_config brokerscope_unoptimized Qt6::Widgets fmt::fmt)
target_precompile_headers(brokerscope_ui_pch PRIVATE <algorithm> <array> <cstdint> <expected> <functional> <memory> <optional>
                          <string> <utility> <vector> <fmt/format.h> <QtWidgets>)

# brokerscope_ui_library(FOLDER ui/style [LINKS <targets>] [PRIVATE_LINKS <targets>])
# A folder of the window that uses Qt Widgets: brokerscope_library with the window's precompiled header.
function(brokerscope_ui_library)
  cmake_parse_arguments(arg "" "FOLDER" "LINKS;PRIVATE_LINKS" ${ARGN})
  brokerscope_library(FOLDER ${arg_FOLDER} QT PCH brokerscope_ui_pch LINKS Qt6::Widgets ${arg_LINKS}
                      PRIVATE_LINKS brokerscope_unoptimized fmt::fmt ${arg_PRIVATE_LINKS})
endfunction()

# In the order in which they may include each other.
foreach(folder style widgets selection models hexview charts forms inspector parts workspace pages shell pictures)
  add_subdirectory(${folder})
endforeach()
