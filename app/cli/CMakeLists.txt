find_package(CLI11 REQUIRED)

# Every command includes CLI11, which costs more to read than the command itself.
add_library(brokerscope_cli_pch STATIC ${PROJECT_BINARY_DIR}/pch/anchor.cpp)
target_link_libraries(brokerscope_cli_pch PRIVATE brokerscope_qt_config brokerscope_unoptimized fmt::fmt
                                                  nlohmann_json::nlohmann_json CLI11::CLI11 Qt6::Core)
target_precompile_headers(brokerscope_cli_pch PRIVATE ${BROKERSCOPE_PCH_HEADERS} <CLI/CLI.hpp>)

# Everything but main() is a library, so that tests call the commands without starting a process.
brokerscope_library(FOLDER app/cli QT NO_MOC PCH brokerscope_cli_pch LINKS core_text core_capture core_storage core_exchange core_workbench core_investigation core_proxy CLI11::CLI11
                    nlohmann_json::nlohmann_json PRIVATE_LINKS brokerscope_unoptimized brokerscope::utf8proc)
get_target_property(cli_sources app_cli SOURCES)
list(FILTER cli_sources EXCLUDE REGEX "/main\\.cpp$")
set_target_properties(app_cli PROPERTIES SOURCES "${cli_sources}")
target_compile_definitions(app_cli PRIVATE BROKERSCOPE_VERSION="${PROJECT_VERSION}")

add_executable(bscope main.cpp)
target_link_libraries(bscope PRIVATE app_cli)
brokerscope_program(bscope DESCRIPTION "Brokerscope on the command line")
brokerscope_system_sources(streams/console.cpp streams/input_buffer.cpp streams/standard_output.cpp)
