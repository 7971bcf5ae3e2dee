brokerscope_library(FOLDER core/workbench LINKS core_capture core_cluster core_collections core_findings core_groups core_log_files core_text core_text_logs QT)
brokerscope_system_sources(connecting/keychain_windows.cpp)
if(NOT WIN32)
  find_package(Qt6Keychain REQUIRED)
  target_link_libraries(core_workbench PRIVATE qt6keychain)
endif()

# Release 0.1.0 has these headers directly in core/workbench. Generated headers keep those include paths working (docs/compatibility.md).
function(forward_headers subfolder)
  foreach(name IN LISTS ARGN)
    if(NOT EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${subfolder}/${name}.h)
      message(FATAL_ERROR "core/workbench/${name}.h is forwarded to ${subfolder}/${name}.h, which does not exist")
    endif()
    file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/include/core/workbench/${name}.h
         CONTENT "#pragma once\n\n#include \"core/workbench/${subfolder}/${name}.h\"\n")
  endforeach()
endfunction()
target_include_directories(core_workbench INTERFACE ${CMAKE_BINARY_DIR}/include)

forward_headers(collections collection_changes collection_preparation collection_run collection_task)
forward_headers(comparison broker_comparison hanging_producers metadata_questions share_questions state_comparison state_questions
                told_state transaction_questions)
forward_headers(files batch_checking file_entry file_listing file_reading file_topics record_faults segment_gaps
                topic_segment_reader)
forward_headers(groups group_survey group_watch kept_groups partition_problems)
forward_headers(recordings exchange_comparison exchange_export history_opening recording_replay replay_facts replay_identities
                replay_task run_recording)
forward_headers(state file_metadata key_records object_history partition_history partition_holders piece_answers
                state_doubts state_segments topic_answers topic_state_fold)
forward_headers(tasks file_task offset_distance piece_pace)
forward_headers(topics batch_bytes captured_topic_source captured_topics entry_filter fetch_topic_source metadata_log_reading
                metadata_topic_source reading_start record_preview segment_topic_source topic_export topic_piece topic_reading
                topic_record_cursor topic_row_builder topic_row_fields topic_sizes topic_source transaction_states)
# In 0.1.0 this one also declares HangingProducers.
file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/include/core/workbench/answer_collector.h CONTENT [[#pragma once

#include "core/workbench/comparison/hanging_producers.h"
#include "core/workbench/state/answer_collector.h"
]])
