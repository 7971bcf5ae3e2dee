# Cross-builds for 64-bit Windows on Debian. BROKERSCOPE_MINGW_PREFIX in the environment names the dependencies (build_dependencies.sh).
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_SYSTEM_PROCESSOR AMD64)
set(CMAKE_CROSSCOMPILING_EMULATOR wine)

set(BROKERSCOPE_MINGW_PREFIX "$ENV{BROKERSCOPE_MINGW_PREFIX}" CACHE PATH "The dependencies for Windows")
list(APPEND CMAKE_TRY_COMPILE_PLATFORM_VARIABLES BROKERSCOPE_MINGW_PREFIX)
# install_compiler.sh puts the compiler beside the dependencies.
cmake_path(REPLACE_FILENAME BROKERSCOPE_MINGW_PREFIX compiler OUTPUT_VARIABLE compiler_prefix)
set(CMAKE_C_COMPILER ${compiler_prefix}/bin/x86_64-w64-mingw32-gcc)
set(CMAKE_CXX_COMPILER ${compiler_prefix}/bin/x86_64-w64-mingw32-g++)
set(CMAKE_RC_COMPILER ${compiler_prefix}/bin/x86_64-w64-mingw32-windres)
set(CMAKE_FIND_ROOT_PATH ${BROKERSCOPE_MINGW_PREFIX} ${compiler_prefix}/x86_64-w64-mingw32/sysroot/usr)
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
# FindOpenSSL then links the system libraries that it needs after it.
set(OPENSSL_USE_STATIC_LIBS ON)
set(ENV{PKG_CONFIG_LIBDIR} ${BROKERSCOPE_MINGW_PREFIX}/lib/pkgconfig)

# moc and rcc are those of Debian's Qt, which has the same version.
execute_process(COMMAND gcc -print-multiarch OUTPUT_VARIABLE host_triplet OUTPUT_STRIP_TRAILING_WHITESPACE)
set(QT_HOST_PATH /usr CACHE PATH "")
set(QT_HOST_PATH_CMAKE_DIR /usr/lib/${host_triplet}/cmake CACHE PATH "")
set(Qt6HostInfo_DIR ${QT_HOST_PATH_CMAKE_DIR}/Qt6HostInfo CACHE PATH "")
