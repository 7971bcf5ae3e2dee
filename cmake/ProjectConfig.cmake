# The one INTERFACE target that every program and library links: standard, warnings, sanitizers, Qt hardening.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
# The sources use no modules, and the scan for them rules out unity builds.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
# The compiler for Windows is the exception: see packaging/windows/install_compiler.sh.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT MINGW AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "Brokerscope needs GCC 16 or newer, but ${CMAKE_CXX_COMPILER} is version ${CMAKE_CXX_COMPILER_VERSION}.")
endif()
if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

# ccache needs to be told that precompiled headers are safe to cache. Their content names the folder that they were made in, so a
# tree finds what was compiled at its own place, also when it was laid there anew. Its depend mode spares a cache miss the
# extra run of the preprocessor.
find_program(CCACHE_PROGRAM ccache)
if(PROJECT_IS_TOP_LEVEL AND CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(launcher ${CMAKE_COMMAND} -E env CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
               CCACHE_DEPEND=1 ${CCACHE_PROGRAM})
  set(CMAKE_C_COMPILER_LAUNCHER ${launcher})
  set(CMAKE_CXX_COMPILER_LAUNCHER ${launcher})
endif()

# A new warning of a newer compiler must not stop someone's first test run.
set(first_untested_Clang 23)
set(first_untested_GNU 17)
if(BROKERSCOPE_WERROR_IF_TESTED AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS "${first_untested_${CMAKE_CXX_COMPILER_ID}}")
  set(BROKERSCOPE_WERROR ON)
endif()

add_library(brokerscope_config INTERFACE)
target_include_directories(brokerscope_config INTERFACE ${PROJECT_SOURCE_DIR})
if(MSVC)
  target_compile_options(brokerscope_config INTERFACE /W4 /permissive- /utf-8 /bigobj /Zc:preprocessor $<$<BOOL:${BROKERSCOPE_WERROR}>:/WX>)
else()
  target_compile_options(
    brokerscope_config INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual
                                 -Wimplicit-fallthrough -fno-strict-aliasing $<$<BOOL:${BROKERSCOPE_WERROR}>:-Werror>)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # g++ needs this to let ccache see through precompiled headers.
    target_compile_options(brokerscope_config INTERFACE -fpch-preprocess)
    # In `for (… : a || f(Temporary()) ? b : c)`, g++ 16.2 destroys the temporary even if `||` skipped its construction; see
    # range_for_temporary.cpp. This flag avoids that, but loops then lack C++23's longer lifetime of temporaries.
    target_compile_options(brokerscope_config INTERFACE $<$<COMPILE_LANGUAGE:CXX>:-fno-range-for-ext-temps>)
    # g++ often gives these warnings wrongly for inlined code of the standard library, so they are not errors.
    target_compile_options(
      brokerscope_config INTERFACE $<$<NOT:$<CONFIG:Debug>>:-Wno-error=restrict -Wno-error=array-bounds
                                   -Wno-error=stringop-overflow -Wno-error=stringop-overread -Wno-error=maybe-uninitialized>)
    # Otherwise -fPIC keeps it from inlining any function that has external linkage.
    target_compile_options(brokerscope_config INTERFACE $<$<CONFIG:Release>:-fno-semantic-interposition>)
    if(CMAKE_UNITY_BUILD)
      # In a unity build a source looks like a header, whose unnamed types would have another meaning in every file.
      target_compile_options(brokerscope_config INTERFACE -Wno-subobject-linkage)
      # Below 1 GiB the compiler does not collect its garbage: a tenth of its time.
      target_compile_options(brokerscope_config INTERFACE $<$<COMPILE_LANGUAGE:CXX>:--param=ggc-min-heapsize=1048576>)
    endif()
  else()
    # So that a precompiled header is the same whenever it is made.
    target_compile_options(brokerscope_config INTERFACE "SHELL:-Xclang -fno-pch-timestamp")
    # libstdc++ asks for unrolled loops, and clang warns where instrumented code prevents that.
    target_compile_options(brokerscope_config INTERFACE -Wno-pass-failed)
    # Otherwise clang leaves the types of Qt and of the standard library to their own debug information, which is rarely installed.
    if(CMAKE_CXX_FLAGS_DEBUG MATCHES "(^| )-g( |$)")
      target_compile_options(brokerscope_config INTERFACE $<$<CONFIG:Debug>:-fstandalone-debug>)
    endif()
  endif()
endif()
if(WIN32)
  target_compile_definitions(brokerscope_config INTERFACE NOMINMAX _CRT_SECURE_NO_WARNINGS)
  target_compile_options(brokerscope_config INTERFACE $<$<COMPILE_LANG_AND_ID:CXX,GNU>:-Wa,-mbig-obj>)
endif()
find_program(MOLD_PROGRAM mold)
if(PROJECT_IS_TOP_LEVEL AND MOLD_PROGRAM AND UNIX AND NOT APPLE)
  target_link_options(brokerscope_config INTERFACE -fuse-ld=mold)
endif()

# For folders that take long to compile and spend their run time in Qt or in the offline half: the live half, front ends and tests.
# A release build optimizes them a little, except for the targets that are created while MAKES_BROKERSCOPE_TEST is set.
define_property(TARGET PROPERTY BROKERSCOPE_TEST INITIALIZE_FROM_VARIABLE MAKES_BROKERSCOPE_TEST)
add_library(brokerscope_unoptimized INTERFACE)
if(NOT MSVC)
  set(release_level $<IF:$<BOOL:$<TARGET_PROPERTY:BROKERSCOPE_TEST>>,-O0,-O1>)
  target_compile_options(brokerscope_unoptimized INTERFACE $<$<CONFIG:Debug>:-O0> $<$<CONFIG:Release>:${release_level}>)
endif()

# The folders of the offline core that are not compiled like that. Without this list, all of them are optimized.
set(decoder_folders core/base core/schema core/value core/codec core/records)
if(BROKERSCOPE_OPTIMIZE_DECODER_ONLY)
  set(BROKERSCOPE_OPTIMIZED_FOLDERS ${decoder_folders} core/capture/identify)
elseif(CMAKE_BUILD_TYPE STREQUAL "Release")
  # The jobs of scripts/bench.sh spend their time here.
  set(BROKERSCOPE_OPTIMIZED_FOLDERS ${decoder_folders} core/payloads core/storage core/exchange core/capture
                                    core/investigation/text_logs core/text)
  set(BROKERSCOPE_UNOPTIMIZED_SUBFOLDERS core/base/notation core/value/json_edits core/storage/files core/exchange/brokers
                                         core/exchange/document core/capture/identify)
endif()
brokerscope_require_paths(${BROKERSCOPE_OPTIMIZED_FOLDERS} ${BROKERSCOPE_UNOPTIMIZED_SUBFOLDERS})

if(BROKERSCOPE_SANITIZE)
  target_compile_options(brokerscope_config INTERFACE -fsanitize=${BROKERSCOPE_SANITIZE} -fno-omit-frame-pointer
                                                      -fno-sanitize-recover=all)
  target_link_options(brokerscope_config INTERFACE -fsanitize=${BROKERSCOPE_SANITIZE})
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # Most of the compiler's time goes into registers for the many blocks of the checks, unless it picks them the quick way.
    target_compile_options(
      brokerscope_config INTERFACE -fsanitize-ignorelist=${PROJECT_SOURCE_DIR}/cmake/sanitizer_ignorelist.txt "SHELL:-mllvm -fast-isel"
                                   "SHELL:-mllvm -regalloc=fast" "SHELL:-mllvm -optimize-regalloc=0")
  else()
    # g++ has no ignore list, and would check every pointer in the system's headers too. The preset fuzz has these checks.
    target_compile_options(brokerscope_config INTERFACE -fno-sanitize=alignment,null,pointer-overflow,vptr,object-size)
    # It gives this warning wrongly for instrumented code.
    target_compile_options(brokerscope_config INTERFACE -Wno-maybe-uninitialized)
  endif()
endif()
if(BROKERSCOPE_FUZZ AND BROKERSCOPE_FUZZ_COVERAGE)
  target_compile_options(brokerscope_config INTERFACE -fsanitize=fuzzer-no-link)
  # Unoptimized code compares and calls all the time, and none of it reads bytes: its branches alone guide a fuzz program.
  target_compile_options(brokerscope_unoptimized INTERFACE -fno-sanitize-coverage=trace-cmp,stack-depth,indirect-calls)
endif()

# Qt without its convenient and costly or unsafe corners.
add_library(brokerscope_qt_config INTERFACE)
target_link_libraries(brokerscope_qt_config INTERFACE brokerscope_config)
target_compile_definitions(
  brokerscope_qt_config INTERFACE QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_URL_CAST_FROM_STRING
                                  QT_NO_CAST_FROM_BYTEARRAY QT_NO_FOREACH QT_NO_KEYWORDS QT_STRICT_ITERATORS
                                  QT_DISABLE_DEPRECATED_BEFORE=0x060400)

find_package(Threads REQUIRED)
# Before glibc 2.34 this may add -pthread, which a precompiled header and its users must agree on.
target_link_libraries(brokerscope_config INTERFACE Threads::Threads)
# A parent project may have built these itself.
if(NOT TARGET fmt::fmt)
  find_package(fmt REQUIRED)
endif()
if(NOT TARGET nlohmann_json::nlohmann_json)
  find_package(nlohmann_json REQUIRED)
endif()
find_package(OpenSSL 3 REQUIRED)
if(BROKERSCOPE_QT)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Core Network)
  if(BROKERSCOPE_GUI)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Gui Widgets OPTIONAL_COMPONENTS Svg)
    if(LINUX)
      find_package(Qt6 6.4 REQUIRED COMPONENTS DBus)
    endif()
    if(NOT TARGET Qt6::Svg)
      message(WARNING "Qt SVG is missing: icons are rendered at build time, and timelines cannot be exported as SVG.")
      find_program(BROKERSCOPE_RSVG_CONVERT rsvg-convert REQUIRED)
      add_library(Qt6::Svg INTERFACE IMPORTED)
      target_compile_definitions(Qt6::Svg INTERFACE BROKERSCOPE_NO_SVG)
    endif()
  endif()
endif()

# The precompiled header of everything that shows no window.
set(BROKERSCOPE_PCH_HEADERS <algorithm> <array> <charconv> <chrono> <cstdint> <deque> <expected> <fstream> <functional> <map> <memory>
    <mutex> <optional> <set> <span> <string> <string_view> <unordered_map> <utility> <variant> <vector> <fmt/format.h>
    <nlohmann/json.hpp>)
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/pch/anchor.cpp CONTENT "\n")
add_library(brokerscope_pch STATIC ${PROJECT_BINARY_DIR}/pch/anchor.cpp)
target_link_libraries(brokerscope_pch PRIVATE brokerscope_config fmt::fmt nlohmann_json::nlohmann_json)
target_precompile_headers(brokerscope_pch PRIVATE ${BROKERSCOPE_PCH_HEADERS})
if(BROKERSCOPE_OPTIMIZED_FOLDERS)
  add_library(brokerscope_unoptimized_pch STATIC ${PROJECT_BINARY_DIR}/pch/anchor.cpp)
  target_link_libraries(brokerscope_unoptimized_pch PRIVATE brokerscope_config brokerscope_unoptimized fmt::fmt
                                                            nlohmann_json::nlohmann_json)
  target_precompile_headers(brokerscope_unoptimized_pch PRIVATE ${BROKERSCOPE_PCH_HEADERS})
endif()
if(BROKERSCOPE_OPTIMIZE_DECODER_ONLY)
  add_library(brokerscope_optimized_templates OBJECT ${CMAKE_CURRENT_LIST_DIR}/optimized_templates.cpp)
  target_link_libraries(brokerscope_optimized_templates PRIVATE brokerscope_config nlohmann_json::nlohmann_json)
endif()
if(BROKERSCOPE_QT)
  add_library(brokerscope_qt_pch STATIC ${PROJECT_BINARY_DIR}/pch/anchor.cpp)
  target_link_libraries(brokerscope_qt_pch PRIVATE brokerscope_qt_config brokerscope_unoptimized fmt::fmt
                                                   nlohmann_json::nlohmann_json Qt6::Core)
  target_precompile_headers(brokerscope_qt_pch PRIVATE ${BROKERSCOPE_PCH_HEADERS} <QFuture> <QObject> <QTimer> <QVariant>)
endif()
