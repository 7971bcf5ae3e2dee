# Measures our codec over the stored vectors; scripts/bench.sh runs it beside Kafka's warm classes.
add_executable(codec_bench codec_bench.cpp ${CMAKE_SOURCE_DIR}/tests/conformance/vector_file.cpp)
target_link_libraries(codec_bench PRIVATE core_codec brokerscope::zstd brokerscope_config)

# Write the data of scripts/bench.sh records and capture.
add_library(bench_batches STATIC bench_batches.cpp)
target_link_libraries(bench_batches PUBLIC core_records PRIVATE brokerscope_config)
add_executable(segment_maker segment_maker.cpp)
target_link_libraries(segment_maker PRIVATE bench_batches brokerscope_config)
add_executable(capture_maker capture_maker.cpp)
target_link_libraries(capture_maker PRIVATE bench_batches brokerscope_config)

# Write offset commits to segments, replay them in bulk, and jump to moments of them; scripts/bench.sh offsets.
add_library(offset_batches STATIC offset_batches.cpp)
target_link_libraries(offset_batches PUBLIC core_records PRIVATE brokerscope_config)
add_executable(offset_maker offset_maker.cpp)
target_link_libraries(offset_maker PRIVATE offset_batches brokerscope_config)
add_executable(offsets_bench offsets_bench.cpp)
target_link_libraries(offsets_bench PRIVATE offset_batches core_storage Threads::Threads brokerscope_config)
add_executable(history_bench history_bench.cpp)
target_link_libraries(history_bench PRIVATE offset_batches core_storage brokerscope_config)

# Write a history of requests, and open and search it; scripts/bench.sh history.
add_executable(history_maker history_maker.cpp)
target_link_libraries(history_maker PRIVATE core_exchange brokerscope_config)
add_executable(history_search_bench history_search_bench.cpp)
target_link_libraries(history_search_bench PRIVATE core_capture brokerscope_config)

# What the window takes to show a segment and to filter exchanges; scripts/bench.sh ui.
if(TARGET ui_pages)
  find_package(GTest REQUIRED)  # for the sample records of the tests
  add_library(turn_meter STATIC turn_meter.cpp)
  target_link_libraries(turn_meter PRIVATE Qt6::Core brokerscope_qt_config)
  add_executable(window_bench window_bench.cpp)
  target_link_libraries(window_bench PRIVATE turn_meter ui_pages brokerscope_qt_config GTest::gtest)
  add_executable(walk_bench walk_bench.cpp widget_walk.cpp)
  target_link_libraries(walk_bench PRIVATE turn_meter ui_shell brokerscope_qt_config)
endif()

# Frames of a group's timeline with many partitions and events, and what the Groups page costs its thread while such a
# group lives; scripts/bench.sh timeline.
if(TARGET ui_pages)
  add_library(bench_life STATIC bench_life.cpp)
  target_link_libraries(bench_life PUBLIC core_groups PRIVATE brokerscope_config)
  add_executable(timeline_bench timeline_bench.cpp)
  target_link_libraries(timeline_bench PRIVATE bench_life ui_pages brokerscope_qt_config)
  add_executable(groups_bench groups_bench.cpp)
  target_link_libraries(groups_bench PRIVATE bench_life ui_pages brokerscope_qt_config)
  add_executable(tail_bench tail_bench.cpp)
  target_link_libraries(tail_bench PRIVATE ui_pages brokerscope_qt_config)
endif()

# The window behind a slow link, and on a large __consumer_offsets; scripts/bench.sh remote and browser.
if(TARGET ui_shell)
  add_executable(browser_bench browser_bench.cpp)
  target_link_libraries(browser_bench PRIVATE ui_shell brokerscope_qt_config)
  add_executable(remote_bench remote_bench.cpp)
  target_link_libraries(remote_bench PRIVATE ui_shell brokerscope_qt_config)
endif()

# Rates of `bscope decode` without a name; scripts/bench.sh identify.
add_executable(identify_bench identify_bench.cpp seeded_mistakes.cpp ${CMAKE_SOURCE_DIR}/tests/conformance/vector_file.cpp)
target_link_libraries(identify_bench PRIVATE core_capture nlohmann_json::nlohmann_json brokerscope::zstd brokerscope_config)

# scripts/bench.sh assignors
add_executable(assignor_bench assignor_check.cpp)
target_link_libraries(assignor_bench PRIVATE core_groups nlohmann_json::nlohmann_json brokerscope_config)
