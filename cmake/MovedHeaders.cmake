# Generated headers keep the released include paths of moved headers working (docs/development/compatibility.md).

# forward_headers(TO <folder> FROM <folder>... NAMES <name>... [ALSO <header>...]), with paths below core/.
# ALSO: headers whose declarations the released path provided, and which the moved header does not include.
function(forward_headers)
  cmake_parse_arguments(arg "" "TO" "FROM;NAMES;ALSO" ${ARGN})
  foreach(name IN LISTS arg_NAMES)
    if(NOT EXISTS ${PROJECT_SOURCE_DIR}/core/${arg_TO}/${name}.h)
      message(FATAL_ERROR "${name}.h is forwarded to core/${arg_TO}, which does not have it")
    endif()
    set(content "#pragma once\n\n")
    foreach(header IN ITEMS ${arg_ALSO} ${arg_TO}/${name}.h)
      string(APPEND content "#include \"core/${header}\"\n")
    endforeach()
    foreach(folder IN LISTS arg_FROM)
      file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/include/core/${folder}/${name}.h CONTENT "${content}")
    endforeach()
  endforeach()
endfunction()
target_include_directories(core_cluster INTERFACE $<BUILD_INTERFACE:${PROJECT_BINARY_DIR}/include>)

forward_headers(TO exchange FROM cluster NAMES request_body)
forward_headers(TO lag FROM cluster NAMES group_offsets offset_fetch recorded_offsets share_offsets whole_groups)
forward_headers(TO investigation FROM workbench workbench/groups NAMES kept_groups ALSO workbench/files/file_reading.h)
forward_headers(TO topic_files FROM workbench workbench/files
                NAMES file_entry file_listing file_topics record_faults segment_gaps topic_segment_reader)
forward_headers(TO topic_files FROM workbench/files NAMES topic_file_reader)
forward_headers(TO topic_files FROM workbench workbench/state NAMES file_metadata state_doubts state_segments topic_state_fold)
forward_headers(TO topic_files FROM workbench workbench/tasks NAMES offset_distance)

forward_headers(TO workbench/collections FROM workbench
                NAMES collection_changes collection_preparation collection_run collection_task)
forward_headers(TO workbench/comparison FROM workbench
                NAMES broker_comparison hanging_producers metadata_questions share_questions state_comparison state_questions
                      told_state transaction_questions)
forward_headers(TO workbench/files FROM workbench NAMES batch_checking file_reading)
forward_headers(TO workbench/groups FROM workbench NAMES group_survey group_watch partition_problems)
forward_headers(TO workbench/recordings FROM workbench
                NAMES exchange_comparison exchange_export history_opening recording_replay replay_facts replay_identities
                      replay_task run_recording)
forward_headers(TO workbench/state FROM workbench
                NAMES key_records object_history partition_history partition_holders topic_answers)
forward_headers(TO workbench/state FROM workbench
                NAMES answer_collector piece_answers ALSO workbench/comparison/hanging_producers.h)
forward_headers(TO workbench/tasks FROM workbench NAMES file_task piece_pace)
forward_headers(TO workbench/topics FROM workbench
                NAMES batch_bytes captured_topic_source captured_topics entry_filter fetch_topic_source metadata_log_reading
                      metadata_topic_source reading_start record_preview segment_topic_source topic_export topic_piece
                      topic_reading topic_record_cursor topic_row_builder topic_row_fields topic_sizes topic_source
                      transaction_states)
